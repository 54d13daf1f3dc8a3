package dev.warren.it.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.ClientProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestS3;
import dev.warren.payload.BlobStore;
import dev.warren.payload.S3BlobStore;
import dev.warren.worker.plain.Worker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.S3Client;

@SuppressWarnings("try") // a worker only has to run
@Tag(Ci.SLOW)
class LargeValuesTest {

  /** The heap that the docs state, for the caller and for the worker. */
  private static final String HEAP = System.getProperty("warren.test.heap", "768m");

  @AutoClose private static TestS3 server;
  @AutoClose private static S3Client client;

  @BeforeAll
  static void start() {
    server = TestS3.start();
    client = TestS3.client(server.port(), TestS3.SECRET);
  }

  private static List<String> names(BlobStore store) throws IOException {
    List<String> names = new ArrayList<>();
    store.list(names::add);
    return names;
  }

  @Test
  void aValueThatNoMessageCouldHoldGoesThroughS3AndLeavesNothing() throws Exception {
    String uri = TestBroker.shared().newVirtualHost();
    BlobStore store = new S3BlobStore(client, TestS3.BUCKET, "trip/");

    try (Worker worker = LargeValueProgram.work(uri, store)) {
      assertThat(LargeValueProgram.call(uri, store, 3_000_000)).isTrue();
    }

    assertThat(names(store)).isEmpty();
  }

  @Test
  void aStoreSeesOnlyItsPrefixAndTellsAMissingBlob() throws IOException {
    BlobStore mine = new S3BlobStore(client, TestS3.BUCKET, "mine/");
    new S3BlobStore(client, TestS3.BUCKET, "other/").put("b", new byte[] {2});
    mine.put("a", new byte[] {1});

    assertThat(names(mine)).containsExactly("a");
    assertThat(mine.get("a")).containsExactly(1);
    assertThat(mine.get("b")).isNull();
    mine.delete("b");
    mine.delete("a");
    assertThat(names(mine)).isEmpty();
  }

  @Test
  void aWrongBucketOrWrongCredentialsStopTheStart() {
    assertThatThrownBy(() -> new S3BlobStore(client, "absent", ""))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining("bucket 'absent' does not exist");
    try (S3Client stranger = TestS3.client(server.port(), "wrong")) {
      assertThatThrownBy(() -> new S3BlobStore(stranger, TestS3.BUCKET, ""))
          .isInstanceOf(ConfigurationException.class)
          .hasMessageContaining("refuses to list the blobs' bucket s3://blobs/");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aHundredMegabytesGoThereAndBackWithinTheStatedHeap(boolean inS3, @TempDir Path folder) {
    String uri = TestBroker.shared().newVirtualHost();
    String store = inS3 ? String.valueOf(server.port()) : folder.toString();

    try (ClientProcess worker = program(uri, store);
        ClientProcess caller = program(uri, store, "100000000")) {
      assertThat(caller.awaitLine("came back")).endsWith("true");
    }
  }

  private static ClientProcess program(String... args) {
    return ClientProcess.startWithHeap(HEAP, LargeValueProgram.class, args);
  }
}
