package dev.warren.it.payload;

import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestS3;
import dev.warren.payload.AesGcmCodec;
import dev.warren.payload.BlobCodec;
import dev.warren.payload.BlobStore;
import dev.warren.payload.FolderBlobStore;
import dev.warren.payload.S3BlobStore;
import dev.warren.worker.Task;
import dev.warren.worker.plain.Worker;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;

/** The two sides of a round trip of random bytes, encrypted. Each can be a process. */
public final class LargeValueProgram {

  private static final AesGcmCodec KEY = new AesGcmCodec("k1", Map.of("k1", "A".repeat(43) + "="));

  @Task("flip")
  public byte[] flip(byte[] bytes) {
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) ~bytes[i];
    }
    return bytes;
  }

  static Worker work(String uri, BlobStore store) {
    return Worker.builder(uri)
        .register(new LargeValueProgram())
        .codec(KEY)
        .codec(new BlobCodec(store))
        .start();
  }

  /** Returns whether the right bytes have come back. */
  static boolean call(String uri, BlobStore store, int size) throws Exception {
    byte[] bytes = new byte[size];
    new Random(1).nextBytes(bytes);
    try (Warren warren = Warren.connect(uri).codec(KEY).codec(new BlobCodec(store))) {
      byte[] flipped =
          warren
              .pool()
              .applyAsync(TaskRef.of("flip", byte[].class).with((Object) bytes))
              .get(Deadline.HEALED);
      return Arrays.equals(flipped, new LargeValueProgram().flip(bytes));
    }
  }

  /** The broker's URI; a folder or the port of S3; and for the caller, the size. */
  public static void main(String[] args) throws Exception {
    BlobStore store =
        args[1].matches("[0-9]+")
            ? new S3BlobStore(
                TestS3.client(Integer.parseInt(args[1]), TestS3.SECRET), TestS3.BUCKET, "large/")
            : new FolderBlobStore(Path.of(args[1]));
    if (args.length == 2) {
      work(args[0], store);
    } else {
      System.out.println("came back: " + call(args[0], store, Integer.parseInt(args[2])));
    }
  }
}
