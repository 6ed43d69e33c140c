package toystore.tests.system.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static toystore.tests.system.pages.OfficeSuite.button;
import static toystore.tests.system.pages.OfficeSuite.field;
import static toystore.tests.system.pages.OfficeSuite.link;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import toystore.internal.http.ApiPaths;

/** Changes a show from any page of the box office. An evening is given by the name of its pool. */
final class ShowForms {
  private ShowForms() {}

  static void correctTitle(Page page, String evening, String title) {
    open(page, evening);
    field(page, "Title").fill(title);
    save(page);
  }

  /** The beginning has the form 2099-03-06T20:00. */
  static void postpone(Page page, String evening, String beginning) {
    open(page, evening).getByLabel("begins").fill(beginning);
    save(page);
  }

  static void enlarge(Page page, String evening, int allSeats) {
    open(page, evening).getByLabel("All seats").fill(Integer.toString(allSeats));
    save(page);
  }

  /** Returns the row of the evening in the form. */
  static Locator open(Page page, String evening) {
    page.navigate(page.url().replaceAll("#.*", "") + "#/pool?name=" + ApiPaths.encode(evening));
    link(page, "Change").click();
    return page.locator(".row[aria-current=true]");
  }

  static void submit(Page page) {
    button(page, "Save changes").click();
    button(page, "Change it now").click();
  }

  static void save(Page page) {
    submit(page);
    assertThat(page.locator(".outcome")).hasText("Your changes are saved.");
  }
}
