package toystore.tests.system.pages;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.zxing.BarcodeFormat;
import com.google.zxing.WriterException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.QRCodeWriter;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * A video file of one picture, which Chromium plays as its camera. Chromium reads the file anew for
 * each frame, so a test can change what a running camera sees. All pages of the browser see the
 * same.
 */
public final class FakeCamera {
  private static final int WIDTH = 640;
  private static final int HEIGHT = 480;
  private static final int CODE_SIZE = 300;
  private static final byte INK = 40;
  private static final byte PAPER = (byte) 200;
  private static final byte NO_COLOUR = (byte) 128;
  private static final String HEADER =
      "YUV4MPEG2 W" + WIDTH + " H" + HEIGHT + " F5:1 Ip A1:1 C420jpeg\nFRAME\n";

  private final Path file;

  public FakeCamera(Path directory) throws IOException {
    file = directory.resolve("camera.y4m");
    clear();
  }

  /** Starts a browser that lets each page use this camera, and accepts the store's certificate. */
  public TestBrowser launch() {
    return TestBrowser.launch(
        "--ignore-certificate-errors",
        "--use-fake-ui-for-media-stream",
        "--use-fake-device-for-media-stream",
        "--use-file-for-fake-video-capture=" + file);
  }

  /** Holds a QR code with this text before the camera. */
  void hold(String text) throws IOException {
    try {
      write(new QRCodeWriter().encode(text, BarcodeFormat.QR_CODE, CODE_SIZE, CODE_SIZE));
    } catch (WriterException e) {
      throw new IllegalArgumentException("no QR code can hold " + text, e);
    }
  }

  /** Takes the code away. */
  void clear() throws IOException {
    write(new BitMatrix(CODE_SIZE));
  }

  private void write(BitMatrix code) throws IOException {
    byte[] frame = new byte[WIDTH * HEIGHT * 3 / 2];
    Arrays.fill(frame, NO_COLOUR);
    int corner = (HEIGHT - CODE_SIZE) / 2 * WIDTH + (WIDTH - CODE_SIZE) / 2;
    for (int y = 0; y < CODE_SIZE; y++) {
      for (int x = 0; x < CODE_SIZE; x++) {
        frame[corner + y * WIDTH + x] = code.get(x, y) ? INK : PAPER;
      }
    }
    // Chromium keeps the file open, so it must be neither replaced nor cut short.
    try (RandomAccessFile video = new RandomAccessFile(file.toFile(), "rw")) {
      video.write(HEADER.getBytes(US_ASCII));
      video.write(frame);
    }
  }
}
