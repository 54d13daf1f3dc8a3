package dev.warren.worker.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Progress;
import dev.warren.worker.chunk.ChunkLog;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class ChildTest {
  @Test
  void theLastFramesOfAChildThatHasEndedStillReachItsAttempt(@TempDir Path folder)
      throws Exception {
    var address = UnixDomainSocketAddress.of(folder.resolve("socket"));
    Child child =
        new Child(
            new ProcessBuilder("cat").start(),
            ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address),
            1000,
            ChunkLog.in(ByteBuffer.allocateDirect(128)));
    List<Progress> heard = new ArrayList<>();
    ChildAttempt attempt = child.begin(heard::add);
    var reaper = child.over().thenApply(end -> Thread.currentThread());
    child.attend(Frame.of(Frame.Type.ORDERS), null);
    try (Frames its = new Frames(SocketChannel.open(address), 1000)) {
      its.write(Frame.of(Frame.Type.READY));
      child.ready().get();
      its.write(TaskFrames.progress(new Progress(1, 2)));
    } finally {
      child.kill("it has said all");
    }
    reaper.get().join();

    assertThat(child.doneAlready(attempt)).isNull();
    assertThat(heard).containsExactly(new Progress(1, 2));
  }
}
