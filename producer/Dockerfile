# Built from the project's root: docker build -f producer/Dockerfile .

FROM maven:3-eclipse-temurin-25 AS build
# examples/demo-worker/Dockerfile begins with the same steps, so both images share one build.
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
RUN java -Djarmode=tools -jar producer/target/warren-producer-app.jar extract --layers --destination /app

FROM eclipse-temurin:25-jre
WORKDIR /app
# What changes least comes first. Nothing is owned by the user that runs it.
COPY --from=build /app/dependencies/ ./
COPY --from=build /app/spring-boot-loader/ ./
COPY --from=build /app/snapshot-dependencies/ ./
COPY --from=build /app/application/ ./
COPY deploy/image/start.sh deploy/image/train.sh ./
# A training run leaves a cache of classes and method profiles: a new producer is ready and fast sooner.
RUN sh start.sh --make-cache warren-producer-app.jar
# For the database file of a producer that is given no database: mount a volume here.
RUN mkdir -m 700 /var/lib/warren && chown 10001:10001 /var/lib/warren
USER 10001:10001
# In a container loopback is of no use to anybody outside. So it starts with an API key only.
ENV SERVER_ADDRESS=0.0.0.0 WARREN_PRODUCER_DATA=/var/lib/warren
EXPOSE 8080
# The probe is on the management port, which stays on loopback. bash asks it: a runtime image need
# have no curl.
HEALTHCHECK --start-period=60s --interval=5s --timeout=5s --retries=6 \
  CMD ["bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/8081 && printf 'GET /actuator/health/readiness HTTP/1.0\\r\\nHost: localhost\\r\\n\\r\\n' >&3 && read -r -t 4 status <&3 && [[ $status == *' 200'* ]]"]
ENTRYPOINT ["sh", "start.sh", "warren-producer-app.jar"]
