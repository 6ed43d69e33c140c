package toystore.spring;

import java.time.Instant;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Price;
import toystore.protocol.api.ProductChange;
import toystore.protocol.api.Refund;
import toystore.protocol.api.RefundRequest;
import toystore.protocol.api.UnsendableTextException;

/**
 * Opens a drop, sells it through a queue, and takes returns. A real shop takes the customer from
 * its login, and lets only its staff open drops and accept returns.
 */
@RestController
class DropController {
  record Drop(String name, Price price, int units, Instant opensAt) {}

  record Entry(String customer, List<Basket.Line> lines) {}

  record Return(long order, String proof, int quantity) {}

  private final ToyStore store;

  DropController(ToyStore store) {
    this.store = store;
  }

  @PostMapping("/drops")
  void open(@RequestBody Drop drop, @RequestHeader("Idempotency-Key") String key)
      throws InterruptedException {
    ProductChange pool =
        ProductChange.addPool(drop.name() + " drop", drop.units())
            .withQueue(true)
            .openingAt(drop.opensAt());
    ProductChange product =
        ProductChange.add(drop.name(), drop.price(), ProductChange.UNLIMITED)
            .withPools(pool.name())
            .withLimit(2);
    store.change(List.of(pool, product), key);
  }

  @PostMapping("/checkouts")
  Checkout enter(@RequestBody Entry entry, @RequestHeader("Idempotency-Key") String key)
      throws InterruptedException {
    Basket basket = Basket.of(entry.lines().toArray(Basket.Line[]::new));
    return store.sales().create(basket.forCustomer(entry.customer()).waiting(), key);
  }

  @GetMapping("/checkouts/{id}")
  Checkout look(@PathVariable String id) throws InterruptedException {
    return store.sales().checkout(id);
  }

  /** A real shop confirms only when its payment provider reports the payment. */
  @PostMapping("/checkouts/{id}/paid")
  Checkout paid(@PathVariable String id) throws InterruptedException {
    return store.sales().confirm(id, true);
  }

  @PostMapping("/returns")
  Refund takeBack(@RequestBody Return goods, @RequestHeader("Idempotency-Key") String key)
      throws InterruptedException {
    RefundRequest restocked = RefundRequest.ofQuantity(goods.quantity(), true);
    return store.sales().tickets().refund(goods.order(), goods.proof(), restocked, key);
  }

  @ExceptionHandler
  ProblemDetail failed(StoreException e) {
    if (e.refusal() != null) {
      return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, e.refusal().reason().toString());
    }
    // After 503, the write may still happen, so the caller repeats it with the same key.
    int status = e.temporary() || e.status() == 0 ? 503 : e.status();
    return ProblemDetail.forStatusAndDetail(HttpStatusCode.valueOf(status), e.getMessage());
  }

  @ExceptionHandler
  ProblemDetail unsendable(UnsendableTextException e) {
    return ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, e.getMessage());
  }
}
