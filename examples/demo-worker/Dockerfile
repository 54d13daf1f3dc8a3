# Built from the project's root: docker build -f examples/demo-worker/Dockerfile .

FROM maven:3-eclipse-temurin-25 AS build
# producer/Dockerfile begins with the same steps, so both images share one build.
WORKDIR /src
# A build is too short for the optimising compiler to pay.
ENV MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"
# The POMs first, and a build without sources: the layer with all that Maven fetches is made again
# only when a POM changes. Other modules are struck from the list: they have no part in the images.
COPY pom.xml ./
COPY common/pom.xml common/
COPY worker/pom.xml worker/
COPY engine/pom.xml engine/
COPY producer/pom.xml producer/
COPY examples/demo-worker/pom.xml examples/demo-worker/
RUN sed -i -E '/<module>/ { />(common|worker|engine|producer|examples\/demo-worker)</ !d }' pom.xml \
 && mvn -q -B package -DskipTests -Denforcer.skip && rm -r */target examples/*/target
COPY common/src common/src
COPY worker/src worker/src
COPY engine/src engine/src
COPY producer/src producer/src
COPY examples/demo-worker/src examples/demo-worker/src
RUN mvn -q -B package -DskipTests -Denforcer.skip
RUN java -Djarmode=tools -jar examples/demo-worker/target/warren-demo-worker.jar extract --layers --destination /app

FROM eclipse-temurin:25-jre
WORKDIR /app
# What changes least comes first. Nothing is owned by the user that runs it.
COPY --from=build /app/dependencies/ ./
COPY --from=build /app/spring-boot-loader/ ./
COPY --from=build /app/snapshot-dependencies/ ./
COPY --from=build /app/application/ ./
COPY deploy/image/start.sh ./
# A trial start leaves a cache of loaded classes, with which a start takes half the processor time.
RUN sh start.sh --make-cache warren-demo-worker.jar
USER 10001:10001
# The worker writes this file anew every 2 s while it is connected and takes tasks.
ENV WARREN_WORKER_READYFILE=/tmp/warren-worker.ready
HEALTHCHECK --start-period=60s --interval=5s --timeout=5s --retries=6 \
  CMD ["bash", "-c", "[ $(($(date +%s) - $(stat -c %Y $WARREN_WORKER_READYFILE))) -lt 15 ]"]
ENTRYPOINT ["sh", "start.sh", "warren-demo-worker.jar"]
