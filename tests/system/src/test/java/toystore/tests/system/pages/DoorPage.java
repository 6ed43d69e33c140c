package toystore.tests.system.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;

/**
 * Works at an open page {@code /door} as staff do. An answer is the text of the screen in one line,
 * such as "Admitted | 1 person | Adult Order 3, ticket 1".
 */
public final class DoorPage {
  /** An admission leaves the screen by itself, sooner than a busy machine might look. */
  private static final String RECORD_ANSWERS =
      """
      () => {
        const screen = document.querySelector('.answer');
        let before = '';
        window.answers = [];
        const record = () => {
          const text = [...screen.querySelectorAll('.said > :not(svg)')].map((line) => line.textContent).join(' | ');
          if (text !== before && screen.querySelector('button:last-child')?.textContent === 'Next') {
            answers.push(text);
          }
          before = text;
        };
        new MutationObserver(record).observe(screen, {subtree: true, childList: true, characterData: true});
        record();
      }
      """;

  private static final String COUNT_PICTURES =
      """
      () => {
        const {prototype} = CanvasRenderingContext2D;
        const read = prototype.getImageData;
        window.picturesRead = 0;
        prototype.getImageData = function (...given) {
          picturesRead++;
          return read.apply(this, given);
        };
      }
      """;

  private static final String SEES_NO_INK =
      """
      () => {
        const context = new OffscreenCanvas(160, 120).getContext('2d');
        context.drawImage(document.querySelector('video'), 0, 0, 160, 120);
        return context.getImageData(0, 0, 160, 120).data.every((value) => value > 80);
      }
      """;

  private final Page page;
  private final FakeCamera camera;

  /** Waits until the page has a door, and gives it the size of a phone. */
  public DoorPage(Page page, FakeCamera camera) {
    this.page = page;
    this.camera = camera;
    page.setViewportSize(390, 664);
    assertThat(page.locator(".door")).isVisible();
    page.evaluate(RECORD_ANSWERS);
    page.evaluate(COUNT_PICTURES);
  }

  /** Signs in at a link such as {@code https://HOST/door?at=Friday}, with a profile of its own. */
  static DoorPage open(TestBrowser browser, FakeCamera camera, String link, String token) {
    return new DoorPage(browser.signIn(link, token), camera);
  }

  Page page() {
    return page;
  }

  /** Shows a code to the camera of this door alone, and returns the answer. */
  public String scan(String code) throws IOException {
    startCamera();
    camera.hold(code);
    String answer = answer();
    next();
    takeTicketAway();
    press("Stop the camera");
    return answer;
  }

  /** Shows the running camera nothing, until the page would send the same code again. */
  void takeTicketAway() throws IOException {
    camera.clear();
    page.waitForFunction(SEES_NO_INK);
    awaitPictures();
  }

  /** Waits until the page has read more pictures than it needs to send or to forget a code. */
  void awaitPictures() {
    page.evaluate("picturesRead = 0");
    page.waitForFunction("() => picturesRead > 11");
  }

  /** Types a code by hand, and returns the answer. */
  String type(String code) {
    enter(code);
    String answer = answer();
    next();
    return answer;
  }

  /** Undoes the last admission of this door, and returns the answer. */
  String undo() {
    press("Undo");
    press("Yes, undo");
    String answer = answer();
    next();
    return answer;
  }

  /** Waits until the page shows a count such as "5 people in, with 2 tickets". */
  void awaitCount(String count) {
    assertThat(page.locator(".count")).hasText(count);
  }

  /** Accepts the warning about this door. */
  DoorPage admitAnyway() {
    press("Admit here anyway");
    return this;
  }

  void startCamera() {
    press("Start the camera");
    assertThat(page.locator(".finder")).hasAttribute("data-camera", "on");
  }

  /** Types a code, and does not wait for the answer. */
  void enter(String code) {
    page.locator("#code").fill(code);
    page.locator("#code").press("Enter");
  }

  /** Waits for the next answer in which the store has decided. */
  String answer() {
    return (String) requireNonNull(page.waitForFunction("() => answers.shift()").jsonValue());
  }

  /** Clears the screen, unless the answer has left by itself. */
  void next() {
    page.keyboard().press("Escape");
    assertThat(page.locator(".answer[data-tone]")).hasCount(0);
  }

  /**
   * Uses the keyboard, because the page ignores a click on a button that has only just appeared.
   */
  void press(String name) {
    Locator button =
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    assertThat(button).isEnabled();
    button.press("Enter");
  }
}
