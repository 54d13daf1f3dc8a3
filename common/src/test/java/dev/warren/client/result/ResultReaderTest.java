package dev.warren.client.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.payload.BlobCodec;
import dev.warren.payload.BlobStore;
import dev.warren.payload.FolderBlobStore;
import dev.warren.wire.WireFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultReaderTest {
  @Test
  void aCallerThatClosesOnItsResultLeavesOnlyTheBlobsOfUnfinishedTasks(@TempDir Path folder)
      throws IOException {
    BlobStore store = new FolderBlobStore(folder);
    WireFormat wire = new WireFormat(10_000);
    wire.payloads().add(new BlobCodec(store));
    ResultReader reader = new ResultReader(wire);
    store.put("finished", new byte[1]);
    store.put("unfinished", new byte[1]);
    CompletableFuture<String> result = new CompletableFuture<>();
    reader.discardAfter(result, () -> false, List.of("finished"));
    reader.discardAfter(new CompletableFuture<>(), () -> false, List.of("unfinished"));
    var _ = result.thenRun(reader::close); // the last stage runs first

    result.complete("done");

    assertThat(store.get("finished")).isNull();
    assertThat(store.get("unfinished")).hasSize(1);
  }
}
