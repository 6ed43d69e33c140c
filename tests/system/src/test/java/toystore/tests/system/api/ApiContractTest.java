package toystore.tests.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.RecordShape;
import toystore.protocol.api.Refusal;
import toystore.tests.support.http.EventReader;
import toystore.tests.system.ApiDocument;
import toystore.tests.system.SharedStore;
import toystore.tests.system.TestStore;

/** A running front end behaves as its OpenAPI document says, and the document omits nothing. */
@ExtendWith(SharedStore.class)
@ResourceLock(SharedStore.NAME)
@Tag("slow")
class ApiContractTest {
  /** The pages for a browser, which are not a part of the API. */
  private static final Set<String> PAGES =
      Set.of("GET /", "GET /console", "GET /office", "GET /office/qr", "GET /door", "GET /page/*");

  private static final Pattern ROUTE =
      Pattern.compile("toystore_http_responses_total\\{method=\"(\\w+)\",route=\"([^\"]+)\"");

  private static final Pattern VARIABLE = Pattern.compile("\\$[A-Z]+");

  private static final Pattern NEXT = Pattern.compile("<([^>]+)>; rel=\"next\"");

  /**
   * A request for each documented response: the operation and the status, the target of the
   * request, a header, and a body. {@code LostQuorumTest} causes status 503.
   */
  private static final String REQUESTS =
      """
      GET /products 200 | /products?after=Tux&limit=2
      GET /products 304 | /products | If-None-Match: *
      GET /products 400 | /products?limit=0
      GET /products 404 | /products?after=none
      GET /products/{name} 200 | /products/Tux
      GET /products/{name} 304 | /products/Tux | If-None-Match: *
      GET /products/{name} 400 | /products/%00
      GET /products/{name} 404 | /products/Tu
      POST /orders 200 | /orders | Idempotency-Key: contract | {"name":"Marbles","quantity":1}
      POST /orders 400 | /orders | Idempotency-Key: a | {"name":"Marbles","quantiy":1}
      POST /orders 404 | /orders | Idempotency-Key: a | {"name":"Marble","quantity":1}
      POST /orders 409 | /orders | Idempotency-Key: a | {"name":"Marbles","quantity":1000000}
      POST /orders 413 | /orders | Idempotency-Key: a | LONG
      POST /orders 415 | /orders | Content-Encoding: gzip | {}
      POST /orders 422 | /orders | Idempotency-Key: contract | {"name":"Marbles","quantity":2}
      POST /product-changes 200 | /product-changes | Idempotency-Key: yak | \
      {"user":"ada","changes":[{"action":"add","name":"Yak","price":1,"quantity":0},\
      {"action":"retire","name":"Yak"}]}
      POST /product-changes 400 | /product-changes | Idempotency-Key: a | {"user":"ada","changes":[]}
      POST /product-changes 404 | /product-changes | Idempotency-Key: a | \
      {"user":"ada","changes":[{"action":"price","name":"none","price":1}]}
      POST /product-changes 409 | /product-changes | Idempotency-Key: a | \
      {"user":"ada","changes":[{"action":"add","name":"Tux","price":1,"quantity":0}]}
      POST /product-changes 410 | /product-changes | Idempotency-Key: a | \
      {"user":"ada","changes":[{"action":"price","name":"Yak","price":1}]}
      POST /product-changes 413 | /product-changes | Idempotency-Key: a | LONG
      POST /product-changes 415 | /product-changes | Content-Encoding: gzip | {}
      POST /product-changes 422 | /product-changes | Idempotency-Key: yak | \
      {"user":"ada","changes":[{"action":"price","name":"Tux","price":1}]}
      GET /product-changes 200 | /product-changes?limit=1
      GET /product-changes 304 | /product-changes | If-None-Match: *
      GET /product-changes 400 | /product-changes?limit=0
      GET /products/{name} 410 | /products/Yak
      POST /orders 410 | /orders | Idempotency-Key: a | {"name":"Yak","quantity":1}
      GET /orders 200 | /orders?limit=1
      GET /orders 200 | /orders?limit=1 | X-Forwarded-Prefix: /a/shop/
      GET /orders 400 | /orders?limit=1 | X-Forwarded-Prefix: //other.example
      GET /orders 400 | /orders?limit=1 | X-Forwarded-Prefix: /a>; rel=x
      GET /orders 304 | /orders?newest=1 | If-None-Match: *
      GET /orders 400 | /orders?newest=1&limit=1
      GET /orders/{number} 200 | /orders/0
      GET /orders/{number} 304 | /orders/0 | If-None-Match: *
      GET /orders/{number} 400 | /orders/x
      GET /orders/{number} 404 | /orders/987654321
      GET /orders/{number}/origin 200 | /orders/0/origin
      GET /orders/{number}/origin 400 | /orders/x/origin
      GET /orders/{number}/origin 404 | /orders/987654321/origin
      GET /reports/orders 200 | /reports/orders?product=Marbles&limit=1
      GET /reports/orders 400 | /reports/orders?name=Marbles
      GET /reports/bookings 200 | /reports/bookings?from=2020-01-01
      GET /reports/bookings 400 | /reports/bookings?after=x
      GET /reports/bookings 410 | /reports/bookings?after=0-0-987654321-0-0123456789abcdef
      GET /reports/minutes 200 | /reports/minutes?since_ms=0
      GET /reports/minutes 400 | /reports/minutes
      GET /seller 200 | /seller
      GET /seller 400 | /seller?x=1
      GET /access 200 | /access
      GET /access 400 | /access?x=1
      GET /restores 200 | /restores
      GET /restores 400 | /restores?x=1
      GET /lost-periods 200 | /lost-periods
      GET /lost-periods 400 | /lost-periods?x=1
      GET /cluster 200 | /cluster
      GET /status 200 | /status
      GET /streams 200 | /streams?topics=orders
      GET /streams 400 | /streams?topics=x
      GET /streams 406 | /streams | Accept: text/html
      GET /streams/orders 200 | /streams/orders?after=-1
      GET /streams/orders 400 | /streams/orders?after=987654321
      GET /streams/orders 406 | /streams/orders | Accept: text/html
      GET /streams/products 200 | /streams/products
      GET /streams/products 406 | /streams/products | Accept: text/html
      GET /streams/cluster 200 | /streams/cluster
      GET /streams/cluster 406 | /streams/cluster | Accept: text/html
      GET /openapi 200 | /openapi
      GET /openapi 304 | /openapi | If-None-Match: *
      """;

  /**
   * A sale of the product Gnu, in the same form. A status can be followed by the state of the
   * checkout or the reason of the refusal. $ID, $ORDER, $VERSION and $CODE come from the latest
   * response that has such a value.
   */
  private static final String SALE =
      """
      GET /products/{name} 200 | /products/Gnu?view=full
      GET /products 200 | /products?view=full
      POST /product-changes 200 | /product-changes | | \
      {"user":"ada","changes":[{"action":"count","name":"Gnu","quantity":21,\
      "if_version":$VERSION}]}
      POST /product-changes 409 version_changed | /product-changes | | \
      {"user":"ada","changes":[{"action":"count","name":"Gnu","quantity":21,\
      "if_version":$VERSION}]}
      POST /product-changes 200 | /product-changes | | \
      {"user":"ada","changes":[{"action":"adjust","name":"Gnu","quantity":-1,"reason":"torn"}]}
      POST /product-changes 409 below_zero | /product-changes | | \
      {"user":"ada","changes":[{"action":"adjust","name":"Gnu","quantity":-21}]}
      POST /checkouts 409 out_of_stock | /checkouts | | {"lines":[{"name":"Gnu","quantity":21}]}
      POST /checkouts 409 price_changed | /checkouts | | \
      {"lines":[{"name":"Gnu","quantity":1}],"expected_total":1}
      POST /checkouts 404 | /checkouts | | {"lines":[{"name":"none","quantity":1}]}
      POST /checkouts 410 | /checkouts | | {"lines":[{"name":"Yak","quantity":1}]}
      POST /checkouts 200 reserved | /checkouts | Idempotency-Key: gnu | \
      {"lines":[{"name":"Gnu","quantity":1}]}
      POST /checkouts 422 | /checkouts | Idempotency-Key: gnu | \
      {"lines":[{"name":"Gnu","quantity":2}]}
      GET /checkouts/{id} 200 reserved | /checkouts/$ID
      GET /checkouts 200 | /checkouts?state=reserved
      POST /checkouts/{id}/extend 200 reserved | /checkouts/$ID/extend | Idempotency-Key: gnu | \
      {"expires_in":900}
      POST /checkouts/{id}/extend 422 | /checkouts/$ID/extend | Idempotency-Key: gnu | \
      {"expires_in":901}
      POST /checkouts/{id}/release 200 released | /checkouts/$ID/release
      POST /checkouts 200 released | /checkouts | Idempotency-Key: gnu | \
      {"lines":[{"name":"Gnu","quantity":1}]}
      POST /checkouts/{id}/confirm 409 released | /checkouts/$ID/confirm
      POST /checkouts/{id}/extend 409 released | /checkouts/$ID/extend | | {"expires_in":1}
      GET /checkouts/{id} 200 expired | /checkouts/$LATE
      POST /checkouts/{id}/confirm 200 confirmed | /checkouts/$LATE/confirm | | \
      {"if_expired":"retry"}
      POST /checkouts/{id}/confirm 409 expired | /checkouts/$EXPIRED/confirm
      POST /checkouts/{id}/confirm 409 expired | /checkouts/$EXPIRED/confirm | | \
      {"if_expired":"retry"}
      POST /product-changes 200 | /product-changes | | \
      {"user":"ada","changes":[{"action":"set","name":"Gnu","restock":"never","limit":5}]}
      GET /product-changes 200 | /product-changes?view=full&limit=1000
      POST /checkouts 400 | /checkouts | | {"lines":[{"name":"Gnu","quantity":1}]}
      POST /orders 400 | /orders | | {"name":"Gnu","quantity":1}
      POST /orders 200 | /orders | | {"name":"Gnu","quantity":1,"customer":"gil"}
      POST /checkouts 200 confirmed | /checkouts | | \
      {"lines":[{"name":"Gnu","quantity":1}],"customer":"gil","confirm":true}
      POST /checkouts 200 reserved | /checkouts | | \
      {"lines":[{"name":"Gnu","quantity":3}],"customer":"gil","reference":"cart 9",\
      "expires_in":300,"expected_total":7.5}
      POST /checkouts 409 limit_exceeded | /checkouts | | \
      {"lines":[{"name":"Gnu","quantity":1}],"customer":"gil"}
      POST /orders 409 limit_exceeded | /orders | | {"name":"Gnu","quantity":1,"customer":"gil"}
      POST /checkouts/{id}/confirm 200 confirmed | /checkouts/$ID/confirm
      POST /checkouts/{id}/release 409 confirmed | /checkouts/$ID/release
      GET /checkouts 200 | /checkouts?customer=gil&limit=1
      GET /checkouts 200 | /checkouts?reference=cart%209
      GET /orders/{number} 200 | /orders/$ORDER?view=full
      GET /orders 200 | /orders?limit=1&view=full
      GET /streams/orders 200 | /streams/orders?view=full
      GET /orders 400 | /orders?customer=gil
      POST /orders/{number}/cancellations 200 | /orders/$ORDER/cancellations | Idempotency-Key: gnu | \
      {"quantity":1,"restock":true,"reason":"too small"}
      POST /orders/{number}/cancellations 422 | /orders/$ORDER/cancellations | Idempotency-Key: gnu | \
      {"quantity":1,"restock":false}
      POST /orders/{number}/cancellations 200 | /orders/$ORDER/cancellations | | \
      {"quantity":1,"restock":false}
      POST /orders/{number}/cancellations 409 too_many | /orders/$ORDER/cancellations | | \
      {"quantity":2,"restock":false}
      POST /orders/{number}/cancellations 409 wrong_order | /orders/$ORDER/cancellations | \
      Order-Proof: 0123456789abcdef | {"quantity":1,"restock":true}
      GET /orders/{number}/cancellations 200 | /orders/$ORDER/cancellations?limit=1
      POST /orders/{number}/cancellations 404 | /orders/987654321/cancellations | | \
      {"quantity":1,"restock":false}
      GET /orders/{number}/cancellations 404 | /orders/987654321/cancellations
      GET /orders/{number}/cancellations 400 | /orders/$ORDER/cancellations?limit=0
      GET /cancelled-units 200 | /cancelled-units?orders=0,$ORDER,987654321
      GET /cancelled-units 400 | /cancelled-units
      GET /cancelled-units 400 | /cancelled-units?orders=1,,2
      GET /orders/{number} 200 | /orders/$ORDER?view=full
      GET /reports/sales 200 | /reports/sales
      GET /reports/sales 200 | /reports/sales?by=product&from=2001-01-01&zone=Asia/Kathmandu
      GET /reports/sales 304 | /reports/sales | If-None-Match: *
      GET /reports/sales 200 | /reports/sales?product=Marbles&product=Tux
      GET /reports/sales 400 | /reports/sales?zone=Berlin
      GET /reports/days 200 | /reports/days?zone=Asia/Kathmandu
      GET /reports/days 304 | /reports/days | If-None-Match: *
      GET /reports/days 400 | /reports/days?by=day
      GET /checkouts 400 | /checkouts?state=confirmed
      GET /checkouts 404 | /checkouts?customer=gil&after=none
      GET /checkouts/{id} 400 | /checkouts/$ID?view=full
      GET /checkouts/{id} 404 | /checkouts/none
      POST /checkouts/{id}/confirm 404 | /checkouts/$UNKNOWN/confirm
      POST /checkouts/{id}/release 404 | /checkouts/$UNKNOWN/release
      POST /checkouts/{id}/extend 404 | /checkouts/$UNKNOWN/extend | | {"expires_in":1}
      POST /checkouts 413 | /checkouts | | HUGE
      POST /checkouts 415 | /checkouts | Content-Encoding: gzip | {}
      POST /checkouts/{id}/confirm 400 | /checkouts/$ID/confirm | | []
      POST /checkouts/{id}/confirm 413 | /checkouts/$ID/confirm | | LONG
      POST /checkouts/{id}/confirm 415 | /checkouts/$ID/confirm | Content-Encoding: gzip | {}
      POST /checkouts/{id}/release 400 | /checkouts/$ID/release | | []
      POST /checkouts/{id}/release 413 | /checkouts/$ID/release | | LONG
      POST /checkouts/{id}/release 415 | /checkouts/$ID/release | Content-Encoding: gzip | {}
      POST /checkouts/{id}/extend 400 | /checkouts/$ID/extend | | []
      POST /checkouts/{id}/extend 413 | /checkouts/$ID/extend | | LONG
      POST /checkouts/{id}/extend 415 | /checkouts/$ID/extend | Content-Encoding: gzip | {}
      POST /orders/{number}/cancellations 400 | /orders/$ORDER/cancellations | | []
      POST /orders/{number}/cancellations 413 | /orders/$ORDER/cancellations | | LONG
      POST /orders/{number}/cancellations 415 | /orders/$ORDER/cancellations | Content-Encoding: gzip | \
      {}
      GET /events 200 | /events?after=$EVENT
      GET /streams/events 200 | /streams/events?after=now
      GET /events 400 | /events?after=x
      GET /events 410 | /events?after=0-0-0123456789abcdef
      GET /streams/events 400 | /streams/events?after=x
      GET /streams/events 410 | /streams/events?after=0-0-0123456789abcdef
      GET /streams/events 406 | /streams/events | Accept: text/html
      """;

  /** A sale of the product Elk, which uses the pool Zoo, in the same form. */
  private static final String POOL_SALE =
      """
      POST /product-changes 200 | /product-changes | | \
      {"user":"ada","changes":[{"action":"add-pool","name":"Zoo","quantity":0,"limit":4,\
      "opens_at":"2999-01-08T10:00:00+01:00","closes_at":"2999-02-01T00:00:00Z","queue":true,"pace":0},\
      {"action":"add","name":"Elk","price":1,"quantity":9,"uses":[{"name":"Zoo","quantity":2}],\
      "opens_at":"2001-01-01T00:00:00Z","closes_at":"2999-03-01T00:00:00Z"}]}
      GET /pools 200 | /pools?limit=1
      GET /pools 200 | /pools?after=Zoo
      GET /pools 200 | /pools?search=zo&limit=1
      GET /products 200 | /products?search=e&pool=Zoo&limit=1&view=full
      GET /setup-risks 200 | /setup-risks
      GET /setup-risks 304 | /setup-risks | If-None-Match: *
      GET /setup-risks 400 | /setup-risks?limit=1
      GET /pools 304 | /pools | If-None-Match: *
      GET /pools 400 | /pools?limit=0
      GET /pools 404 | /pools?after=none
      GET /pools/{name} 200 upcoming | /pools/Zoo
      GET /pools/{name} 304 | /pools/Zoo | If-None-Match: *
      GET /pools/{name} 400 | /pools/%00
      GET /pools/{name} 404 | /pools/Zo
      GET /products/{name} 200 upcoming | /products/Elk?view=full
      POST /orders 409 not_open | /orders | | {"name":"Elk","quantity":1,"customer":"eli"}
      POST /checkouts 200 waiting | /checkouts | | \
      {"lines":[{"name":"Elk","quantity":1}],"customer":"eli","wait":true}
      POST /checkouts 409 already_waiting | /checkouts | | \
      {"lines":[{"name":"Elk","quantity":1}],"customer":"eli","wait":true}
      POST /checkouts/{id}/confirm 409 waiting | /checkouts/$ID/confirm
      POST /product-changes 200 | /product-changes | | \
      {"user":"ada","changes":[{"action":"set","name":"Zoo","opens_at":"none"}]}
      POST /checkouts 409 others_waiting | /checkouts | | \
      {"lines":[{"name":"Elk","quantity":1}],"customer":"eva"}
      GET /checkouts/{id} 200 waiting | /checkouts/$ID
      GET /checkouts 200 | /checkouts?state=waiting
      POST /checkouts/{id}/release 200 released | /checkouts/$ID/release
      GET /checkouts 200 | /checkouts?customer=eli&view=full
      POST /product-changes 409 would_oversell | /product-changes | | \
      {"user":"ada","changes":[{"action":"set","name":"Elk","uses":[]}]}
      POST /product-changes 409 in_use | /product-changes | | \
      {"user":"ada","changes":[{"action":"retire","name":"Zoo"}]}
      POST /product-changes 200 | /product-changes | | \
      {"user":"ada","changes":[{"action":"set","name":"Zoo","closes_at":"2001-01-01T00:00:00Z"}]}
      POST /orders 409 closed | /orders | | {"name":"Elk","quantity":1,"customer":"eli"}
      POST /product-changes 200 | /product-changes | | \
      {"user":"ada","changes":[{"action":"retire","name":"Elk"},{"action":"retire","name":"Zoo"}]}
      GET /pools/{name} 410 | /pools/Zoo
      GET /product-changes 200 | /product-changes?view=full&limit=1000
      GET /events 200 | /events?after=$EVENT&view=full
      """;

  /** The tickets of the product Ibis, which uses the pool Pond, in the same form. */
  private static final String TICKETS =
      """
      POST /product-changes 200 | /product-changes | | \
      {"user":"ada","changes":[{"action":"add-pool","name":"Pond","quantity":9},\
      {"action":"add","name":"Ibis","price":5,"quantity":9,"uses":[{"name":"Pond","quantity":2}]}]}
      POST /checkouts 200 confirmed | /checkouts | | \
      {"lines":[{"name":"Ibis","quantity":3}],"customer":"ida","confirm":true}
      GET /checkouts/{id}/tickets 200 | /checkouts/$ID/tickets?limit=1
      GET /checkouts/{id}/tickets 400 | /checkouts/$ID/tickets?after=1
      GET /checkouts/{id}/tickets 404 | /checkouts/$UNKNOWN/tickets
      GET /tickets/{code} 200 valid | /tickets/$CODE
      GET /tickets/{code} 400 | /tickets/$CODE?at=Pond
      GET /tickets/{code} 404 | /tickets/none
      POST /admissions 409 wrong_place | /admissions | | {"code":"$CODE","at":"Ibis"}
      POST /admissions 409 not_admitted | /admissions | | {"code":"$CODE","at":"Pond","undo":true}
      POST /admissions 200 valid | /admissions | | {"code":"$CODE","at":"Pond"}
      POST /admissions 200 valid | /admissions | | {"code":"$CODE","at":"Pond","undo":true}
      POST /admissions 200 valid | /admissions | Idempotency-Key: ibis | {"code":"$CODE","at":"Pond"}
      POST /admissions 200 valid | /admissions | Idempotency-Key: ibis | {"code":"$CODE","at":"Pond"}
      POST /admissions 422 | /admissions | Idempotency-Key: ibis | {"code":"$CODE","at":"Ibis"}
      POST /admissions 409 already_admitted | /admissions | | {"code":"$CODE","at":"Pond"}
      POST /admissions 400 | /admissions | | {"code":"$CODE"}
      POST /admissions 404 | /admissions | | {"code":"none","at":"Pond"}
      POST /admissions 413 | /admissions | | LONG
      POST /admissions 415 | /admissions | Content-Encoding: gzip | {}
      GET /admissions 200 | /admissions?at=Pond
      GET /admissions 400 | /admissions
      POST /orders/{number}/tickets/{unit}/replace 200 valid | /orders/$ORDER/tickets/1/replace
      GET /tickets/{code} 409 replaced | /tickets/$CODE
      POST /admissions 409 replaced | /admissions | | {"code":"$CODE","at":"Pond"}
      POST /orders/{number}/tickets/{unit}/replace 400 | /orders/$ORDER/tickets/x/replace
      POST /orders/{number}/tickets/{unit}/replace 404 | /orders/$ORDER/tickets/4/replace
      POST /orders/{number}/tickets/{unit}/replace 413 | /orders/$ORDER/tickets/1/replace | | LONG
      POST /orders/{number}/tickets/{unit}/replace 415 | /orders/$ORDER/tickets/1/replace | \
      Content-Encoding: gzip | {}
      POST /orders/{number}/cancellations 409 already_admitted | /orders/$ORDER/cancellations | | \
      {"quantity":3,"restock":true}
      POST /orders/{number}/cancellations 400 | /orders/$ORDER/cancellations | X-Keyless: yes | \
      {"quantity":1,"restock":true}
      POST /orders/{number}/exchanges 400 | /orders/$ORDER/exchanges | X-Keyless: yes | \
      {"units":[3],"lines":[{"name":"Ibis","quantity":1}],"paid_by":"cash"}
      POST /orders/{number}/payouts 400 | /orders/$ORDER/payouts | X-Keyless: yes | {"paid_by":"cash"}
      POST /checkouts 400 | /checkouts | | \
      {"lines":[{"name":"Ibis","quantity":1}],"reference":"counter:cash"}
      POST /orders/{number}/cancellations 200 | /orders/$ORDER/cancellations | | \
      {"quantity":1,"restock":true,"units":[2],"if_unused":true,"amount":4.5,"pay_back":false}
      POST /orders/{number}/cancellations 409 cancelled | /orders/$ORDER/cancellations | | \
      {"quantity":1,"restock":true,"units":[2]}
      POST /orders/{number}/cancellations 200 | /orders/$ORDER/cancellations | | \
      {"quantity":0,"restock":false,"amount":1,"once":"rain"}
      POST /orders/{number}/cancellations 409 already_refunded | /orders/$ORDER/cancellations | | \
      {"quantity":0,"amount":1,"once":"rain"}
      POST /orders/{number}/cancellations 409 too_much | /orders/$ORDER/cancellations | | \
      {"quantity":0,"amount":9.51}
      GET /orders/{number}/cancellations 200 | /orders/$ORDER/cancellations?view=all
      GET /orders/{number}/tickets 200 | /orders/$ORDER/tickets
      GET /orders/{number}/tickets 200 | /orders/$ORDER/tickets?after=$ORDER-1&limit=1
      GET /orders/{number}/tickets 400 | /orders/$ORDER/tickets?limit=0
      GET /orders/{number}/tickets 404 | /orders/987654321/tickets
      GET /orders/{number}/tickets 409 wrong_order | /orders/$ORDER/tickets | \
      Order-Proof: 0123456789abcdef
      POST /admissions 409 cancelled | /admissions | | {"code":"$CODE","at":"Pond"}
      POST /orders/{number}/tickets/{unit}/replace 409 cancelled | /orders/$ORDER/tickets/2/replace
      POST /orders/{number}/exchanges 409 already_admitted | /orders/$ORDER/exchanges | | \
      {"units":[1],"lines":[{"name":"Ibis","quantity":1}]}
      POST /orders/{number}/exchanges 409 price_changed | /orders/$ORDER/exchanges | | \
      {"units":[3],"lines":[{"name":"Ibis","quantity":1}],"expected_difference":-1}
      POST /orders/{number}/exchanges 400 | /orders/$ORDER/exchanges | | \
      {"units":[3],"lines":[{"name":"Ibis","quantity":1}]}
      POST /orders/{number}/exchanges 200 | /orders/$ORDER/exchanges | Idempotency-Key: swap | \
      {"units":[1],"lines":[{"name":"Ibis","quantity":1}],"paid_by":"cash","if_unused":false}
      POST /orders/{number}/exchanges 422 | /orders/$ORDER/exchanges | Idempotency-Key: swap | \
      {"units":[3],"lines":[{"name":"Ibis","quantity":1}]}
      POST /orders/{number}/exchanges 404 | /orders/987654321/exchanges | | \
      {"units":[3],"lines":[{"name":"Ibis","quantity":1}]}
      POST /orders/{number}/exchanges 413 | /orders/$ORDER/exchanges | | HUGE
      POST /orders/{number}/exchanges 415 | /orders/$ORDER/exchanges | Content-Encoding: gzip | {}
      GET /reports/takings 200 | /reports/takings?zone=Europe/Berlin
      GET /reports/takings 400 | /reports/takings?day=today
      POST /checkouts 200 confirmed | /checkouts | | \
      {"lines":[{"name":"Ibis","quantity":1}],"confirm":true,"paid_by":"cash"}
      POST /orders/{number}/payouts 409 already_refunded | /orders/$ORDER/payouts | | {"paid_by":"cash"}
      POST /pools/{name}/call-off 200 | /pools/Pond/call-off | | {"dry_run":true,"products":[]}
      POST /pools/{name}/call-off 400 | /pools/Pond/call-off | | {"fair_share":true}
      POST /pools/{name}/call-off 400 | /pools/Pond/call-off | | {"products":{"name":"Ibis"}}
      POST /pools/{name}/call-off 400 | /pools/Pond/call-off | | {"products":[{"name":"Ibis","cancel":false}]}
      POST /pools/{name}/call-off 400 | /pools/Pond/call-off | | {"products":[{"name":"Ibis","amount":1e8}]}
      POST /pools/{name}/call-off 400 | /pools/Pond/call-off | | \
      {"products":[{"name":"Ibis","amount":1},{"name":"Ibis","cancel":true}]}
      POST /pools/{name}/call-off 400 | /pools/Pond/call-off | | {"cancel_others":true,"number":1}
      POST /pools/{name}/call-off 404 | /pools/Ibis/call-off | | {"cancel_others":true}
      POST /pools/{name}/call-off 413 | /pools/Pond/call-off | | LONG
      POST /pools/{name}/call-off 415 | /pools/Pond/call-off | Content-Encoding: gzip | {}
      POST /pools/{name}/call-off 200 | /pools/Pond/call-off | | {"products":[{"name":"Ibis","amount":1}]}
      GET /pools/{name} 200 closed | /pools/Pond
      POST /orders/{number}/payouts 200 | /orders/$ORDER/payouts | Idempotency-Key: till | {"paid_by":"cash"}
      POST /orders/{number}/payouts 200 | /orders/$ORDER/payouts | Idempotency-Key: till | {"paid_by":"cash"}
      POST /orders/{number}/payouts 422 | /orders/$ORDER/payouts | Idempotency-Key: till | {"paid_by":"card"}
      POST /orders/{number}/payouts 400 | /orders/$ORDER/payouts | | {}
      POST /orders/{number}/payouts 400 | /orders/$ORDER/payouts | | {"paid_by":"owed"}
      POST /orders/{number}/payouts 404 | /orders/987654321/payouts | | {"paid_by":"cash"}
      POST /orders/{number}/payouts 413 | /orders/$ORDER/payouts | | LONG
      POST /orders/{number}/payouts 415 | /orders/$ORDER/payouts | Content-Encoding: gzip | {}
      GET /orders/{number}/payouts 200 | /orders/$ORDER/payouts
      GET /orders/{number}/payouts 400 | /orders/$ORDER/payouts?x=1
      GET /orders/{number}/payouts 404 | /orders/987654321/payouts
      GET /events 200 | /events?after=$EVENT&view=all
      GET /reports/sales 200 | /reports/sales?product=Ibis
      POST /product-changes 200 | /product-changes | | \
      {"user":"ada","changes":[{"action":"retire","name":"Ibis"},{"action":"retire","name":"Pond"}]}
      """;

  private record Example(
      ApiDocument.Operation operation,
      String status,
      String outcome,
      String target,
      String header,
      String body) {
    static Example parse(String line) {
      String[] parts = line.split(" ?\\| ", -1);
      String[] response = parts[0].split(" ", 4);
      return new Example(
          new ApiDocument.Operation(response[0], response[1]),
          response[2],
          response.length > 3 ? response[3] : "",
          parts[1],
          parts.length > 2 && !parts[2].isEmpty() ? parts[2] : "X-Request-Id: contract",
          parts.length > 3 ? parts[3] : "");
    }

    /** Sends the request with another method, or with another value of the header Accept. */
    TestStore.Answer send(TestStore store, String method, String accept) {
      HttpRequest.Builder request =
          HttpRequest.newBuilder(URI.create(store.frontEnd() + target))
              .method(
                  method,
                  body.isEmpty()
                      ? HttpRequest.BodyPublishers.noBody()
                      : HttpRequest.BodyPublishers.ofString(
                          switch (body) {
                            case "LONG" -> "x".repeat(70_000);
                            case "HUGE" -> "x".repeat(method.equals("POST") ? (2 << 20) + 1 : 1);
                            default -> body;
                          }))
              .header("Content-Type", "application/json");
      String[] field = header.split(": ", 2);
      if (method.equals("POST") && TestStore.needsKey(target) && !header.equals("X-Keyless: yes")) {
        request.setHeader("Idempotency-Key", UUID.randomUUID().toString());
      }
      request.setHeader(field[0], field[1]);
      if (!accept.isEmpty()) {
        request.setHeader("Accept", accept);
      }
      return store.send(request);
    }
  }

  private static void changeGnu(TestStore store, String fields) {
    TestStore.Answer answer =
        store.post(
            "/product-changes",
            "{\"user\":\"ada\",\"changes\":[{\"name\":\"Gnu\"," + fields + "}]}");
    assertThat(answer.status()).as("%s", answer).isEqualTo(200);
  }

  /** Lets two checkouts expire, and returns the first values for the variables of {@link #SALE}. */
  private static Map<String, String> prepareSale(TestStore store) {
    Map<String, String> values = new HashMap<>();
    values.put("$UNKNOWN", UUID.randomUUID().toString());
    values.put(
        "$EVENT",
        store
            .get(store.frontEnd() + "/events?after=now")
            .header("Link")
            .replaceAll(".*after=|>.*", ""));
    String basket = "{\"lines\":[{\"name\":\"Gnu\",\"quantity\":1}],\"expires_in\":1}";
    for (String name : List.of("$LATE", "$EXPIRED")) {
      values.put(name, store.post("/checkouts", basket).json().at("/data/id").asString());
    }
    await()
        .atMost(Duration.ofSeconds(90))
        .until(() -> store.product("Gnu").json().at("/data/quantity").asInt() == 9);
    return values;
  }

  private static void remember(JsonNode data, Map<String, String> values) {
    Map.of(
            "$ID",
            "/id",
            "$ORDER",
            "/lines/0/order_number",
            "$VERSION",
            "/version",
            "$CODE",
            "/0/code")
        .forEach((name, field) -> {
          if (data.at(field).isValueNode()) {
            values.put(name, data.at(field).asString());
          }
        });
  }

  @BeforeEach
  void buy(TestStore store) {
    store.buy("Marbles", 1);
    store.buy("Marbles", 1);
  }

  @Test
  @DisplayName("The document contains every route of the front end, and no other")
  void documentContainsEveryRoute(TestStore store) {
    int port = URI.create(store.frontEnd()).getPort() + TestStore.OBSERVE_OFFSET;
    Set<String> routes = new TreeSet<>();
    Matcher route = ROUTE.matcher(store.get("http://127.0.0.1:" + port + "/metrics").body());
    while (route.find()) {
      routes.add(route.group(1) + " " + route.group(2));
    }
    routes.removeAll(PAGES);

    assertThat(ApiDocument.read(store).operations().stream().map(ApiDocument.Operation::toString))
        .containsExactlyInAnyOrderElementsOf(routes);
  }

  @Test
  @DisplayName("Each response has a documented status, headers and body")
  void responsesAreAsDocumented(TestStore store) throws IOException, InterruptedException {
    changeGnu(store, "\"action\":\"add\",\"price\":2.5,\"quantity\":9,\"restock\":\"never\"");
    try {
      Map<String, String> values = prepareSale(store);
      String beforeSale = store.get(store.frontEnd() + "/events?after=now").header("Link");
      checkExamples(store, values);
      checkEvents(
          store,
          "/streams" + beforeSale.substring(1, beforeSale.indexOf('>')),
          "checkout.reserved checkout.confirmed checkout.released order.placed order.cancelled");
      checkEvents(
          store,
          "/streams" + beforeSale.substring(1, beforeSale.indexOf('>')) + "&view=full",
          "checkout.waiting pool.drawn order.placed order.cancelled");
      checkEvents(
          store,
          "/streams" + beforeSale.substring(1, beforeSale.indexOf('>')) + "&view=all",
          "pool.drawn ticket.admitted ticket.undone ticket.replaced order.refunded");
      checkEvents(store, "/streams/orders?after=-1&view=full", "start order");
      checkEvents(store, "/streams", "products orders verdict cluster history changes");
    } finally {
      changeGnu(store, "\"action\":\"retire\"");
    }
  }

  /** Reads a stream until it has sent an event with each of these names. */
  private static void checkEvents(TestStore store, String path, String names)
      throws IOException, InterruptedException {
    ApiDocument document = ApiDocument.read(store);
    Set<String> missing = new TreeSet<>(List.of(names.split(" ", -1)));
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        EventReader stream = new EventReader(http, store.frontEnd() + path)) {
      assertThat(stream.response().headers().firstValue("X-Accel-Buffering")).hasValue("no");
      while (!missing.isEmpty()) {
        EventReader.Event event = Objects.requireNonNull(stream.next(), "the stream has ended");
        document.checkEvent(event);
        missing.remove(event.name());
      }
    }
  }

  private static void checkExamples(TestStore store, Map<String, String> values)
      throws IOException {
    ApiDocument document = ApiDocument.read(store);
    Set<String> untested = new TreeSet<>();
    for (ApiDocument.Operation operation : document.operations()) {
      document.statuses(operation).forEach(status -> untested.add(operation + " " + status));
    }
    untested.removeIf(response -> response.endsWith(" 503"));
    // Other tests need the orders of this store, so ArchiveTest and EarlyStoredDataTest check
    // these responses.
    untested.removeIf(response ->
        response.matches(
            "(GET .*/(orders|reports)|.*/(cancellations|exchanges|tickets|admissions)).* 410"));
    Stream.of(Refusal.Reason.values()).forEach(reason -> untested.add("409 " + reason));
    // The first is only a cause, and the second needs a million checkouts.
    untested.removeAll(Set.of("409 retired", "409 queue_full"));

    for (String line : (REQUESTS + SALE + POOL_SALE + TICKETS).lines().toList()) {
      Example example =
          Example.parse(VARIABLE.matcher(line).replaceAll(name -> values.get(name.group())));
      ApiDocument.Operation operation = example.operation();
      boolean endless = operation.path().startsWith("/streams") && example.status().equals("200");
      TestStore.Answer answer = example.send(store, endless ? "HEAD" : operation.method(), "");
      for (int i = 0; i < 30 && answer.body().contains("\"done\":false"); i++) {
        answer = example.send(store, operation.method(), "");
      }
      assertThat(answer.status()).as("%s %s", example, answer).hasToString(example.status());
      document.check(operation, answer);
      untested.remove(operation + " " + example.status());
      if (!example.outcome().isEmpty()) {
        assertThat(
                answer
                    .json()
                    .at(answer.status() == 200 ? "/data/state" : "/error/reason")
                    .asString())
            .as("%s %s", example, answer)
            .isEqualTo(example.outcome());
        untested.remove(example.status() + " " + example.outcome());
      }
      if (answer.status() == 200 && answer.header("Content-Type").endsWith("json")) {
        document.checkRequest(operation, example.body());
        remember(answer.json().path("data"), values);
      }

      if (answer.status() >= 400) {
        String accept = answer.status() == 406 ? "" : "*/*, ";
        TestStore.Answer problem =
            example.send(store, operation.method(), accept + "application/problem+json");
        assertThat(problem.header("Content-Type")).isEqualTo("application/problem+json");
        assertThat(problem.status()).isEqualTo(answer.status());
        document.check(operation, problem);
        checkRefusal(answer.json().get("error"), problem.json());
      } else if (operation.method().equals("GET")) {
        document.check(operation, example.send(store, "HEAD", ""));
      }
      TestStore.Answer otherMethod = example.send(store, "PATCH", "");
      assertThat(otherMethod.status()).as("%s", otherMethod).isEqualTo(405);
      document.check(operation, otherMethod);
      untested.remove(operation + " default");
    }
    assertThat(untested).as("documented responses without a request in this test").isEmpty();
  }

  /** Both formats of an error have the field that belongs to its reason. */
  private static void checkRefusal(JsonNode error, JsonNode problem) {
    String field =
        switch (error.path("reason").asString()) {
          case "out_of_stock", "limit_exceeded" -> "lines";
          case "price_changed" -> "total";
          case "too_many" -> "remaining";
          case "not_open" -> "opens_at";
          case "replaced", "wrong_place", "not_admitted" -> "ticket";
          case "too_much" -> "remaining_amount";
          default -> "request_id";
        };
    assertThat(List.of(error, problem)).allMatch(body -> body.has(field), field);
    for (RecordShape.Field part : RecordShape.of(Refusal.class).fields()) {
      assertThat(problem.path(part.column())).isEqualTo(error.path(part.column()));
    }
  }

  @Test
  @DisplayName("Without view=full, the tag of a product is a number and a link has no view")
  void plainViewsKeepTheirHeaders(TestStore store) {
    assertThat(store.product("Tux").header("ETag")).matches("\"[0-9]+\"");
    assertThat(store.get(store.frontEnd() + "/orders?limit=1").header("Link"))
        .isEqualTo("</orders?after=0&limit=1>; rel=\"next\"");
  }

  @Test
  @DisplayName("The links to the next page lead through all orders")
  void linksLeadThroughAllOrders(TestStore store) {
    long last = store.buy("Marbles", 1);
    long limit = last / 3 + 1;
    List<Long> numbers = new ArrayList<>();
    String target = "/orders?limit=" + limit;
    while (!target.isEmpty()) {
      TestStore.Answer page = store.get(store.frontEnd() + target);
      page.json().get("data").forEach(order -> numbers.add(order.get("number").asLong()));
      Matcher next = NEXT.matcher(page.header("Link"));
      target = next.matches() ? next.group(1) : "";
    }

    assertThat(numbers).hasSize((int) last + 1).isSorted().endsWith(last);
  }

  @Test
  @DisplayName("The links to the next page lead through all products, in either view")
  void linksLeadThroughAllProducts(TestStore store) {
    List<String> all = store.get(store.frontEnd() + "/products").json().findValuesAsString("name");
    for (boolean full : List.of(false, true)) {
      List<String> names = new ArrayList<>();
      String target = "/products?limit=" + (all.size() / 3 + 1) + (full ? "&view=full" : "");
      while (!target.isEmpty()) {
        TestStore.Answer page = store.get(store.frontEnd() + target);
        assertThat(page.json().get("data")).allMatch(product -> product.has("sold") == full);
        names.addAll(page.json().findValuesAsString("name"));
        Matcher next = NEXT.matcher(page.header("Link"));
        target = next.matches() ? next.group(1) : "";
      }

      assertThat(names).startsWith(all.toArray(String[]::new)).doesNotHaveDuplicates();
    }
  }

  @Test
  @DisplayName("A tag in If-None-Match gets 304 until the resource changes")
  void tagsChangeWithTheResource(TestStore store) {
    for (String path : List.of("/products/Marbles", "/products", "/orders?newest=1")) {
      String tag = store.get(store.frontEnd() + path).header("ETag");
      HttpRequest.Builder conditional =
          HttpRequest.newBuilder(URI.create(store.frontEnd() + path)).header("If-None-Match", tag);

      assertThat(store.send(conditional).status()).as(path).isEqualTo(304);
      store.buy("Marbles", 1);
      assertThat(store.send(conditional).status()).as(path).isEqualTo(200);
    }
  }
}
