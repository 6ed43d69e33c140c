# The public API of a front end. ApiContractTest compares this document with a running front end:
# every route, status, header and schema.
#
# Generators of clients need plain schemas, which OpenApiStyleTest checks and explains.
openapi: "3.1.0"
info:
  title: toy store
  version: "2.1.0"
  summary: The products, checkouts, orders and tickets of a replicated store.
  description: |
    Every front end of a store serves this API, and all front ends give the same answers.

    A successful response is a JSON object with the field `data`. An error response has the field
    `error`. Later versions can add fields and headers, so clients must ignore those that they do
    not know. A number with the mark `x-money` has at most two decimal places.

    Each path that allows GET also allows HEAD and OPTIONS. A reverse proxy that offers the API below
    a path names this path in the header `X-Forwarded-Prefix`, and links then begin with it.
  license:
    name: Apache License 2.0
    identifier: Apache-2.0
servers:
  - url: /
security:
  - {}
  - token: []
tags:
  - name: products
  - name: pools
    description: |
      A pool is stock that products share. Nobody buys it directly. `POST /product-changes` adds and
      changes pools. These operations refuse unknown parameters.
  - name: orders
  - name: checkouts
    description: |
      A checkout reserves the units of several products, all or none, at fixed prices. The shop then
      confirms or releases it, or it expires. These operations refuse unknown fields and parameters.
  - name: tickets
    description: |
      Each unit of an order is a ticket, whose code gets its holder in once at each door. The page
      `/door` scans codes with these operations. They refuse unknown fields and parameters.
  - name: feed
    description: |
      One event for each change of a checkout, an order or a ticket, in the same sequence
      everywhere. Later versions can add types of events, so readers must skip unknown ones.
  - name: reports
  - name: nodes
    description: The state of the nodes, for people and programs that observe the store.

paths:
  /products:
    get:
      operationId: listProducts
      tags: [products]
      summary: Returns one page of products, in the order of the catalog.
      description: Without `view=full`, the list omits the products that are not `listed`.
      parameters:
        - name: after
          in: query
          description: The name of the last product before the page. Without it, the first page.
          schema: {$ref: "#/components/schemas/Name"}
          example: Tux
        - name: limit
          in: query
          description: The largest number of products in the page.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 1000}
        - {$ref: "#/components/parameters/Search"}
        - {$ref: "#/components/parameters/Group"}
        - {$ref: "#/components/parameters/Dated"}
        - {$ref: "#/components/parameters/StartsFrom"}
        - {$ref: "#/components/parameters/StartsBefore"}
        - name: pool
          in: query
          description: Selects the products that use this pool.
          schema: {$ref: "#/components/schemas/Name"}
        - {$ref: "#/components/parameters/View"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: A page of products. If it has fewer products than `limit`, it is the last page.
          headers:
            ETag: {$ref: "#/components/headers/ContentTag"}
            Link: {$ref: "#/components/headers/NextPage"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: ProductListResponse
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items: {$ref: "#/components/schemas/Product"}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /products/{name}:
    parameters:
      - name: name
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Name"}
        example: Tux
    get:
      operationId: getProduct
      tags: [products]
      summary: Returns the current state of a product.
      parameters:
        - {$ref: "#/components/parameters/View"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: |
            The product. Nobody has seen a newer state before this request began, unless the header
            `Age` is present.
          headers:
            ETag:
              description: The version of the product in quotes. Each change increases the version.
              required: true
              schema:
                type: string
                anyOf:
                  - {pattern: '^"[0-9]+"$'}
                  - {description: "With `view=full`, a tag of the body.", pattern: '^"[^"]+"$'}
            Age:
              description: |
                The number of seconds since this state was last known to be current. Present only
                while the catalog is down, and only if the store allows such answers
                (`cache.serve-stale`).
              schema: {type: integer, minimum: 0}
            Cache-Status:
              description: |
                Where the answer came from (RFC 9211). `toystore; hit` is the front end's cache, and
                `toystore; fwd=uri-miss` the catalog. With `view=full` or without a cache, it is
                `toystore; fwd=bypass`. An answer with `Age` has `toystore; hit; detail=stale`.
              schema: {type: string}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: ProductResponse
                type: object
                required: [data]
                properties:
                  data: {$ref: "#/components/schemas/Product"}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "410": {$ref: "#/components/responses/Retired"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /pools:
    get:
      operationId: listPools
      tags: [pools]
      summary: Returns one page of pools, in the order of the catalog.
      parameters:
        - name: after
          in: query
          description: The name of the last pool before the page. Without it, the first page.
          schema: {$ref: "#/components/schemas/Name"}
        - name: limit
          in: query
          description: The largest number of pools in the page.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 1000}
        - {$ref: "#/components/parameters/Search"}
        - {$ref: "#/components/parameters/Group"}
        - {$ref: "#/components/parameters/Dated"}
        - {$ref: "#/components/parameters/StartsFrom"}
        - {$ref: "#/components/parameters/StartsBefore"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: A page of pools. If it has fewer pools than `limit`, it is the last page.
          headers:
            ETag: {$ref: "#/components/headers/ContentTag"}
            Link: {$ref: "#/components/headers/NextPage"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: PoolListResponse
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items: {$ref: "#/components/schemas/Pool"}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /pools/{name}:
    parameters:
      - name: name
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Name"}
        example: Hall
    get:
      operationId: getPool
      tags: [pools]
      summary: Returns the current state of a pool.
      parameters:
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: The pool.
          headers:
            ETag: {$ref: "#/components/headers/ContentTag"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: PoolResponse
                type: object
                required: [data]
                properties:
                  data: {$ref: "#/components/schemas/Pool"}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "410": {$ref: "#/components/responses/Retired"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /pools/{name}/call-off:
    parameters:
      - name: name
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Name"}
        example: Hall
    post:
      operationId: callOffPool
      tags: [pools]
      summary: Closes a pool, releases its reservations, and refunds its orders.
      description: |
        A request works for a few seconds. Repeat it until the answer has `done`, also for a dry
        run. It needs no key: each order is refunded once, whoever asks. The store keeps the first
        choice for each product. A product without a choice gets status 400, except in a dry run.
        Needs the role `operate`.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                number:
                  description: |
                    From the last answer. The request then begins no call-off, even if the pool was
                    opened again. It gets status 400 unless that call-off is the pool's newest.
                  type: integer
                  format: int64
                  minimum: 1
                dry_run: {description: "Adds up what would happen, and changes nothing.", type: boolean, default: false}
                products:
                  type: array
                  maxItems: 1000
                  items:
                    description: Has either `cancel` or `amount`.
                    title: CallOffChoice
                    type: object
                    additionalProperties: false
                    required: [name]
                    properties:
                      name: {$ref: "#/components/schemas/Name"}
                      cancel: {description: "Cancels the tickets, and refunds their value.", const: true}
                      amount:
                        description: The money for each ticket, which stays valid. With 0, the orders stay as they are.
                        $ref: "#/components/schemas/Price"
                cancel_others: {description: Cancels the tickets of all other products., type: boolean, default: false}
                fair_share:
                  description: |
                    The choice for all other products, in place of `cancel_others`, if the pool is an
                    evening. A ticket with another evening that is not called off stays valid, and
                    gets its price divided by the number of its evenings. Any other is cancelled.
                  type: boolean
                  default: false
      responses:
        "200":
          description: The state of the whole call-off.
          headers:
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: CallOffResponse
                type: object
                required: [data]
                properties:
                  data: {$ref: "#/components/schemas/CallOff"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/NotJson"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /setup-risks:
    get:
      operationId: listSetupRisks
      tags: [pools]
      summary: Returns the stored set-ups that the store would refuse today, at most 100.
      description: An earlier release has accepted them, or a seller has with `allow_oversell`.
      parameters:
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: The risks, in the order of the catalog.
          headers:
            ETag: {$ref: "#/components/headers/ContentTag"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: SetupRiskListResponse
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items:
                      title: SetupRisk
                      type: object
                      required: [name, message]
                      properties:
                        name: {$ref: "#/components/schemas/Name"}
                        message: {description: "What can go wrong with this product or pool, and what helps.", type: string}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /product-changes:
    post:
      operationId: changeProducts
      tags: [products]
      summary: Changes products and pools.
      description: |
        The store makes either all changes of a request or none. With an `Idempotency-Key`, a repeated
        request has no further effect. A request needs the key if it has `restock` or `adjust`, or
        both adds and retires. A change can use a pool that an earlier change of the same request adds.
      parameters:
        - name: Idempotency-Key
          in: header
          description: A text that no other request has, for example a random UUID.
          schema: {type: string, minLength: 1, maxLength: 255, pattern: "^[ -~]*$"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [user, changes]
              additionalProperties: false
              properties:
                user:
                  description: The person or program that requests the changes.
                  type: string
                  minLength: 1
                  maxLength: 64
                changes:
                  type: array
                  minItems: 1
                  maxItems: 1000
                  items: {$ref: "#/components/schemas/ProductChange"}
            example: {user: ada, changes: [{action: price, name: Tux, price: 17.99}]}
      responses:
        "200":
          description: The changes are made, and every front end shows them.
          headers:
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: ChangedProductListResponse
                type: object
                required: [data]
                properties:
                  data:
                    description: The states of the changed products and pools. A pool has the price 0.
                    type: array
                    items:
                      title: ChangedProduct
                      type: object
                      required: [name, price, quantity, version, retired]
                      properties:
                        name: {$ref: "#/components/schemas/Name"}
                        price: {$ref: "#/components/schemas/Price"}
                        quantity: {type: integer, format: int64, minimum: 0}
                        version: {type: integer, format: int64, minimum: 1}
                        retired: {description: Whether the product is no longer sold., type: boolean}
                        own_quantity: {$ref: "#/components/schemas/OwnQuantity"}
                        own_version: {$ref: "#/components/schemas/OwnVersion"}
                        pool: {description: Present for a pool., const: true}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/ProductExists"}
        "410": {$ref: "#/components/responses/Retired"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/NotJson"}
        "422": {$ref: "#/components/responses/KeyReused"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}
    get:
      operationId: listProductChanges
      tags: [products]
      summary: Returns one page of the record of all changes, oldest change first.
      description: It also has the changes of pools, and the automatic restocks.
      parameters:
        - name: after
          in: query
          description: The number of the last change before the page. Without it, the first page.
          schema: {type: integer, format: int64, minimum: -1}
        - name: limit
          in: query
          description: The largest number of changes in the page.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
        - {$ref: "#/components/parameters/IgnoredView"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: A page of changes. If it has fewer changes than `limit`, it is the last page.
          headers:
            ETag: {$ref: "#/components/headers/ContentTag"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: LoggedProductChangeListResponse
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items:
                      title: LoggedProductChange
                      type: object
                      required: [number, time_ms, user, action, name, version, automatic, change_id]
                      properties:
                        number: {description: The first change has number 0., type: integer, format: int64}
                        time_ms: {$ref: "#/components/schemas/Time"}
                        user: {type: string}
                        action: {$ref: "#/components/schemas/Action"}
                        name: {$ref: "#/components/schemas/Name"}
                        price: {$ref: "#/components/schemas/Price"}
                        quantity:
                          type: integer
                          format: int64
                          description: Below 0 only for `adjust`.
                        restock: {$ref: "#/components/schemas/Restock"}
                        limit: {$ref: "#/components/schemas/Limit"}
                        uses: {$ref: "#/components/schemas/Uses"}
                        opens_at: {$ref: "#/components/schemas/NewSaleTime"}
                        closes_at: {$ref: "#/components/schemas/NewSaleTime"}
                        queue: {$ref: "#/components/schemas/Queue"}
                        pace: {$ref: "#/components/schemas/Pace"}
                        title: {$ref: "#/components/schemas/Title"}
                        group: {$ref: "#/components/schemas/Group"}
                        listed: {$ref: "#/components/schemas/Listed"}
                        starts_at: {$ref: "#/components/schemas/NewSaleTime"}
                        part_of: {$ref: "#/components/schemas/PartOf"}
                        door: {$ref: "#/components/schemas/Door"}
                        pool: {description: Present for a change of a pool., const: true}
                        if_version: {type: integer, format: int64, minimum: 0}
                        reason: {$ref: "#/components/schemas/Note"}
                        automatic: {description: Whether this is an automatic restock., type: boolean}
                        change_id: {description: The id of the request., type: string}
                        version:
                          description: The own version of the product or pool after the change.
                          type: integer
                          format: int64
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /orders:
    post:
      operationId: buy
      tags: [orders]
      summary: Buys a product.
      description: |
        Send an `Idempotency-Key` with each purchase. Then it is safe to repeat the request at any
        front end until the outcome is known, and the purchase happens at most once.
      parameters:
        - name: Idempotency-Key
          in: header
          description: |
            A text that no other purchase has, for example a random UUID. Requests with the same key
            and the same body are the same purchase. Keys are compared as sent, quotes included.
          schema: {type: string, minLength: 1, maxLength: 255, pattern: "^[ -~]*$"}
          example: 8c2f7a4e-6d0b-4f6f-9a53-0d1f6f1f2a77
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, quantity]
              additionalProperties: false
              properties:
                name: {$ref: "#/components/schemas/Name"}
                quantity: {$ref: "#/components/schemas/Quantity"}
                customer: {$ref: "#/components/schemas/Customer"}
            example: {name: Tux, quantity: 10}
      responses:
        "200":
          description: The order is stored on a majority of the order replicas.
          headers:
            Product-Version:
              description: |
                The version of the product after this purchase. A product with a lower version in
                its `ETag` is older than the purchase.
              required: true
              schema: {type: integer, minimum: 0}
            Order-Proof:
              description: The proof of the order.
              schema: {$ref: "#/components/schemas/Proof"}
            Idempotent-Replayed:
              description: Present if an earlier request with the same key placed the order.
              schema: {const: "true"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: PurchaseResponse
                type: object
                required: [data]
                properties:
                  data:
                    title: Purchase
                    type: object
                    required: [order_number]
                    properties:
                      order_number: {$ref: "#/components/schemas/OrderNumber"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/NotEnoughStock"}
        "410": {$ref: "#/components/responses/Retired"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/NotJson"}
        "422": {$ref: "#/components/responses/KeyReused"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}
    get:
      operationId: listOrders
      tags: [orders]
      summary: Returns one page of orders, sorted by number.
      description: |
        Orders never change, and their numbers have no gaps. To read all orders, begin without
        parameters and follow the links with the relation `next`.
        Orders cannot be searched by `customer` or `reference`; `GET /checkouts` can.
      parameters:
        - name: after
          in: query
          description: |
            The number of the last order before the page. Without it, or with -1, the page begins
            with the first order that is not archived.
          schema: {type: integer, format: int64, minimum: -1}
          example: 99
        - name: limit
          in: query
          description: The largest number of orders in the page.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
        - name: newest
          in: query
          description: |
            Selects this number of the newest orders, oldest first. Cannot be combined with other
            parameters.
          schema: {type: integer, minimum: 1, maximum: 1000}
        - {$ref: "#/components/parameters/View"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: A page of orders.
          headers:
            ETag: {$ref: "#/components/headers/ContentTag"}
            Link:
              description: |
                The address of the next page. Absent if the page has fewer orders than `limit`, and
                if the request has the parameter `newest`.
              schema:
                type: string
                anyOf:
                  - {pattern: '^</orders\?after=[0-9]+&limit=[0-9]+>; rel="next"$'}
                  - {pattern: '^</orders\?after=[0-9]+&limit=[0-9]+&view=full>; rel="next"$'}
                  - {description: Behind a proxy., pattern: '^</[^>]+/orders\?[^>]+>; rel="next"$'}
            Restored:
              description: |
                One header for each restore whose `first_order` is at most `after`; see `GET /restores`.
              schema: {type: string, pattern: '^first_order=[0-9]+, time_ms=[0-9]+$'}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: OrderListResponse
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items: {$ref: "#/components/schemas/Order"}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "410": {$ref: "#/components/responses/Archived"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /orders/{number}:
    parameters:
      - {$ref: "#/components/parameters/OrderNumber"}
    get:
      operationId: getOrder
      tags: [orders]
      summary: Returns an order.
      parameters:
        - {$ref: "#/components/parameters/View"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: The order. Only its `cancelled` ever changes.
          headers:
            ETag: {$ref: "#/components/headers/ContentTag"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: OrderResponse
                type: object
                required: [data]
                properties:
                  data: {$ref: "#/components/schemas/Order"}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "410": {$ref: "#/components/responses/Archived"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /orders/{number}/origin:
    parameters:
      - {$ref: "#/components/parameters/OrderNumber"}
    get:
      operationId: getOrderOrigin
      tags: [orders, nodes]
      summary: Returns which replica placed an order, and where the order is in the Raft log.
      responses:
        "200":
          description: The origin of the order.
          headers:
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: OrderOriginResponse
                type: object
                required: [data]
                properties:
                  data:
                    title: OrderOrigin
                    type: object
                    required: [number, log_index, term, leader]
                    properties:
                      number: {$ref: "#/components/schemas/OrderNumber"}
                      log_index: {type: integer, format: int64, minimum: 0}
                      term:
                        description: The Raft term of the log entry, or null if unknown.
                        type: [integer, "null"]
                        format: int64
                      leader:
                        description: The replica that led in this term, or null if unknown.
                        type: [string, "null"]
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "410": {$ref: "#/components/responses/Archived"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /orders/{number}/cancellations:
    parameters:
      - {$ref: "#/components/parameters/OrderNumber"}
    post:
      operationId: cancelOrder
      tags: [orders]
      summary: Takes back some units of an order, or gives money back.
      description: |
        The order itself does not change. Without `pay_back` and `paid_by`, the shop pays
        back what it took, and what staff took is `owed`. The reason of a refusal is the first of
        `already_refunded`, `too_many`, `cancelled`, `already_admitted` and `too_much` that applies.
        Needs an `Idempotency-Key`, and the role `sell`.
      parameters:
        - {$ref: "#/components/parameters/IdempotencyKey"}
        - {$ref: "#/components/parameters/OrderProof"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [quantity, restock]
              properties:
                quantity:
                  description: It can be 0 only with an `amount` above 0.
                  type: integer
                  minimum: 0
                  maximum: 1000000
                restock:
                  description: |
                    Whether the units can be bought again. With the quantity 0, the store ignores
                    it, and also accepts a request without it.
                  type: boolean
                reason: {$ref: "#/components/schemas/Note"}
                units:
                  description: |
                    As many tickets as `quantity`. Without it, the store first takes those that were
                    never admitted, and among them the highest numbers.
                  $ref: "#/components/schemas/Units"
                if_unused:
                  description: Refuses if one of the tickets was ever admitted, even if that was undone.
                  type: boolean
                  default: true
                amount:
                  description: Without it, the value of the tickets, which is their price less their part of earlier refunds.
                  $ref: "#/components/schemas/Amount"
                pay_back:
                  description: |
                    False if the money is settled in another way, so that the shop pays nothing.
                    With true, the shop pays back all of it, whoever took the money.
                  $ref: "#/components/schemas/PayBack"
                once: {$ref: "#/components/schemas/Once"}
                paid_by:
                  description: Makes `pay_back` false.
                  $ref: "#/components/schemas/PaidBy"
                by_card: {$ref: "#/components/schemas/ByCard"}
      responses:
        "200":
          description: The cancellation is stored, and every front end shows the restocked units.
          headers:
            Idempotent-Replayed: {$ref: "#/components/headers/Replayed"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: CancellationResponse
                type: object
                required: [data]
                properties:
                  data: {$ref: "#/components/schemas/Cancellation"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Refused"}
        "410": {$ref: "#/components/responses/Archived"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/NotJson"}
        "422": {$ref: "#/components/responses/KeyReused"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}
    get:
      operationId: listCancellations
      tags: [orders]
      summary: Returns one page of the cancellations of an order, oldest first.
      description: |
        Cancellations remain when their order is archived. Needs the role `sell`.
      parameters:
        - {$ref: "#/components/parameters/IgnoredView"}
        - name: after
          in: query
          description: The position from the header `Link`. Without it, the first page.
          schema: {type: integer, format: int64, minimum: -1}
        - name: limit
          in: query
          description: The largest number of cancellations in the page.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 1000}
      responses:
        "200":
          description: A page of cancellations.
          headers:
            Cache-Control: {$ref: "#/components/headers/NoStore"}
            Link: {$ref: "#/components/headers/NextPage"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: CancellationListResponse
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items: {$ref: "#/components/schemas/Cancellation"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "410": {$ref: "#/components/responses/Archived"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /orders/{number}/payouts:
    parameters:
      - {$ref: "#/components/parameters/OrderNumber"}
    post:
      operationId: payOutOrder
      tags: [orders]
      summary: Records that staff have paid all that an order is owed.
      description: |
        If nothing is owed, the reason of the refusal is `already_refunded`. It also works for an
        archived order. Needs an `Idempotency-Key`, and the role `sell`.
      parameters:
        - {$ref: "#/components/parameters/IdempotencyKey"}
        - {$ref: "#/components/parameters/OrderProof"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [paid_by]
              properties:
                paid_by: {description: "How the buyer got the money, such as `cash`.", type: string, minLength: 1, maxLength: 32}
                by_card: {$ref: "#/components/schemas/ByCard"}
      responses:
        "200":
          description: The payout is stored.
          headers:
            Idempotent-Replayed: {$ref: "#/components/headers/Replayed"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: PayoutResponse
                type: object
                required: [data]
                properties:
                  data: {$ref: "#/components/schemas/Payout"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Refused"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/NotJson"}
        "422": {$ref: "#/components/responses/KeyReused"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}
    get:
      operationId: getPayouts
      tags: [orders]
      summary: Returns what an order is owed, and its payouts.
      description: It also works for an archived order. Needs the role `sell`.
      responses:
        "200":
          description: What is owed and what was paid.
          headers:
            Cache-Control: {$ref: "#/components/headers/NoStore"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: PayoutsResponse
                type: object
                required: [data]
                properties:
                  data: {$ref: "#/components/schemas/Payouts"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /cancelled-units:
    get:
      operationId: listCancelledUnits
      tags: [orders]
      summary: Returns how many units of some orders are cancelled.
      description: Unlike the list of cancellations, this needs only the role `read`.
      parameters:
        - name: orders
          in: query
          required: true
          description: The numbers of the orders, separated by commas.
          explode: false
          schema:
            type: array
            minItems: 1
            maxItems: 100
            items: {$ref: "#/components/schemas/OrderNumber"}
      responses:
        "200":
          description: One item for each of these orders that has cancellations.
          headers:
            Cache-Control: {$ref: "#/components/headers/NoStore"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: CancelledUnitsListResponse
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items:
                      title: CancelledUnits
                      type: object
                      required: [order_number, quantity]
                      properties:
                        order_number: {$ref: "#/components/schemas/OrderNumber"}
                        quantity: {$ref: "#/components/schemas/Quantity"}
        "400": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /checkouts:
    post:
      operationId: createCheckout
      tags: [checkouts]
      summary: Reserves the units of all lines, or of none.
      description: |
        The reason of a refusal is `out_of_stock`, `limit_exceeded`, `price_changed`, `not_open`,
        `closed`, `others_waiting`, `already_waiting` or `queue_full`. The products of all lines can
        use at most 250 pools. A basket with `wait` has at most 250 lines. Needs the role `buy`.
      parameters:
        - {$ref: "#/components/parameters/IdempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [lines]
              properties:
                lines:
                  description: Lines of the same product are added up, to at most 1,000,000 units.
                  type: array
                  minItems: 1
                  maxItems: 2000
                  items:
                    title: BasketLine
                    type: object
                    required: [name, quantity]
                    additionalProperties: false
                    properties:
                      name: {$ref: "#/components/schemas/Name"}
                      quantity: {$ref: "#/components/schemas/Quantity"}
                customer: {$ref: "#/components/schemas/Customer"}
                reference:
                  description: One that would count as a label in the takings, such as `counter:cash`, needs `paid_by`.
                  $ref: "#/components/schemas/Reference"
                expires_in:
                  default: 600
                  $ref: "#/components/schemas/Lifetime"
                paid_by:
                  description: Needs the role `sell`.
                  $ref: "#/components/schemas/PaidBy"
                expected_total:
                  description: |
                    The store refuses the checkout if it has another total. A waiting checkout
                    expires if the total at its turn is higher.
                  $ref: "#/components/schemas/Total"
                confirm:
                  description: Whether the store places the orders at once.
                  type: boolean
                  default: false
                wait:
                  description: |
                    Whether the checkout joins a queue if it is not its turn at once. This needs a
                    `customer`, excludes `confirm`, and all lines must use the same pool with a queue.
                  type: boolean
                  default: false
            example: {lines: [{name: Tux, quantity: 2}, {name: Whale, quantity: 1}], customer: c-17}
      responses:
        "200": {$ref: "#/components/responses/ChangedCheckout"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Refused"}
        "410": {$ref: "#/components/responses/Retired"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/NotJson"}
        "422": {$ref: "#/components/responses/KeyReused"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}
    get:
      operationId: listCheckouts
      tags: [checkouts]
      summary: Returns one page of checkouts, oldest first.
      description: |
        Give at least one of `customer`, `reference`, `state=reserved` and `state=waiting`.
        Needs the role `sell`.
      parameters:
        - name: customer
          in: query
          schema: {$ref: "#/components/schemas/Customer"}
        - name: reference
          in: query
          schema: {$ref: "#/components/schemas/Reference"}
        - name: state
          in: query
          schema: {$ref: "#/components/schemas/CheckoutState"}
        - {$ref: "#/components/parameters/IgnoredView"}
        - name: after
          in: query
          description: The id of the last checkout before the page. Without it, the first page.
          schema: {$ref: "#/components/schemas/CheckoutId"}
        - name: limit
          in: query
          description: The largest number of checkouts in the page.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
      responses:
        "200":
          description: A page of checkouts. Only a page without `Link` is the last one.
          headers:
            Cache-Control: {$ref: "#/components/headers/NoStore"}
            Link: {$ref: "#/components/headers/NextPage"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: CheckoutListResponse
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items: {$ref: "#/components/schemas/Checkout"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /checkouts/{id}:
    parameters:
      - {$ref: "#/components/parameters/CheckoutId"}
    get:
      operationId: getCheckout
      tags: [checkouts]
      summary: Returns the current state of a checkout.
      description: |
        Nobody has seen a newer state before this request began. Needs the role `buy`.
      responses:
        "200":
          description: The checkout.
          headers:
            Cache-Control: {$ref: "#/components/headers/NoStore"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: CheckoutResponse
                type: object
                required: [data]
                properties:
                  data: {$ref: "#/components/schemas/Checkout"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /checkouts/{id}/confirm:
    parameters:
      - {$ref: "#/components/parameters/CheckoutId"}
    post:
      operationId: confirmCheckout
      tags: [checkouts]
      summary: Places one order for each line, with consecutive numbers.
      description: |
        A repeat gets the same orders, and needs no key. The reason of a refusal is `released`,
        `expired` or `waiting`. The first two are final, so the shop can refund the payment. Needs
        the role `buy`.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                if_expired:
                  description: |
                    `retry` takes the units of an expired checkout again, if they could be bought now
                    and the total has not risen. The lines keep their prices. A refusal has a `cause`.
                    A shop that wants this sends it with every confirm.
                  type: string
                  enum: [refuse, retry]
                  default: refuse
      responses:
        "200": {$ref: "#/components/responses/ChangedCheckout"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Refused"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/NotJson"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /checkouts/{id}/release:
    parameters:
      - {$ref: "#/components/parameters/CheckoutId"}
    post:
      operationId: releaseCheckout
      tags: [checkouts]
      summary: Returns the reserved units to the stock, or gives up the position in a queue.
      description: |
        A repeat has no further effect, and needs no key. The reason of a refusal is `confirmed` or
        `expired`. After the refusal `expired`, no confirm can succeed. Needs the role `buy`.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
      responses:
        "200": {$ref: "#/components/responses/ChangedCheckout"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Refused"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/NotJson"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /checkouts/{id}/extend:
    parameters:
      - {$ref: "#/components/parameters/CheckoutId"}
    post:
      operationId: extendCheckout
      tags: [checkouts]
      summary: Moves the deadline of a reserved checkout.
      description: |
        A reservation never gets shorter, and lasts at most 24 hours in all. A checkout can be
        extended 2,000 times; a request without effect counts, a repeated key does not. The reason
        of a refusal is `confirmed`, `released`, `expired`, `waiting` or `too_many`. Needs the role
        `buy`.
      parameters:
        - {$ref: "#/components/parameters/IdempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [expires_in]
              properties:
                expires_in: {$ref: "#/components/schemas/Lifetime"}
      responses:
        "200": {$ref: "#/components/responses/ChangedCheckout"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Refused"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/NotJson"}
        "422": {$ref: "#/components/responses/KeyReused"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /checkouts/{id}/tickets:
    parameters:
      - {$ref: "#/components/parameters/CheckoutId"}
    get:
      operationId: listCheckoutTickets
      tags: [tickets]
      summary: Returns one page of the tickets of a checkout, in the order of its lines and units.
      description: The list is empty unless the checkout is confirmed. Needs the role `buy`.
      parameters:
        - {$ref: "#/components/parameters/AfterTicket"}
        - {$ref: "#/components/parameters/TicketLimit"}
      responses:
        "200": {$ref: "#/components/responses/Tickets"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "410": {$ref: "#/components/responses/Archived"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /orders/{number}/exchanges:
    parameters:
      - {$ref: "#/components/parameters/OrderNumber"}
    post:
      operationId: exchangeTickets
      tags: [orders]
      summary: Exchanges tickets of an order for others, in one step.
      description: |
        The old tickets are cancelled at their value, and a new checkout is confirmed. Only what the
        new lines need beyond the old tickets must be free. The refusals are those of cancellations
        and checkouts, and change nothing. Needs an `Idempotency-Key`, and the role `sell`.
      parameters:
        - {$ref: "#/components/parameters/IdempotencyKey"}
        - {$ref: "#/components/parameters/OrderProof"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [units, lines]
              properties:
                units: {$ref: "#/components/schemas/Units"}
                lines:
                  type: array
                  minItems: 1
                  maxItems: 2000
                  items:
                    title: ExchangeLine
                    type: object
                    additionalProperties: false
                    required: [name, quantity]
                    properties:
                      name: {$ref: "#/components/schemas/Name"}
                      quantity: {$ref: "#/components/schemas/Quantity"}
                expected_difference:
                  description: Another difference is refused with `price_changed`.
                  $ref: "#/components/schemas/Difference"
                paid_by:
                  description: Needed for a difference other than 0. Without a difference, the old checkout's label stays.
                  $ref: "#/components/schemas/PaidBy"
                by_card: {$ref: "#/components/schemas/ByCard"}
                if_unused:
                  description: Refuses if one of the tickets was ever admitted. With `false`, the new ticket gets in again.
                  type: boolean
                  default: true
      responses:
        "200":
          description: The exchange is stored, and every front end shows the units that it gave back.
          headers:
            Idempotent-Replayed: {$ref: "#/components/headers/Replayed"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: ExchangeResponse
                type: object
                required: [data]
                properties:
                  data: {$ref: "#/components/schemas/Exchange"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Refused"}
        "410": {$ref: "#/components/responses/Archived"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/NotJson"}
        "422": {$ref: "#/components/responses/KeyReused"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /orders/{number}/tickets:
    parameters:
      - {$ref: "#/components/parameters/OrderNumber"}
    get:
      operationId: listOrderTickets
      tags: [tickets]
      summary: Returns one page of the tickets of an order.
      description: The reason of a refusal is `wrong_order`. Needs the role `sell`.
      parameters:
        - {$ref: "#/components/parameters/AfterTicket"}
        - {$ref: "#/components/parameters/TicketLimit"}
        - name: Order-Proof
          in: header
          description: |
            The proof of the order that is meant. If the number names another order or none, the read
            is refused. From the first number that a restore or an accepted loss gives again, the
            tickets have their codes only with the proof.
          schema: {$ref: "#/components/schemas/Proof"}
      responses:
        "200":
          description: |
            A page of tickets. Only a page without `Link` is the last one. Nobody has seen a newer
            state before this request began.
          headers:
            Cache-Control: {$ref: "#/components/headers/NoStore"}
            Link: {$ref: "#/components/headers/NextPage"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: OrderTicketListResponse
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items: {$ref: "#/components/schemas/OrderTicket"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Refused"}
        "410": {$ref: "#/components/responses/Archived"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /orders/{number}/tickets/{unit}/replace:
    parameters:
      - {$ref: "#/components/parameters/OrderNumber"}
      - name: unit
        in: path
        required: true
        schema: {$ref: "#/components/schemas/Unit"}
        example: 1
    post:
      operationId: replaceTicket
      tags: [tickets]
      summary: Gives a ticket a new code.
      description: |
        The old code no longer gets in, and the admissions stay. The reason of a refusal is
        `cancelled` or `too_many`. Needs an `Idempotency-Key`, and the role `sell`.
      parameters:
        - {$ref: "#/components/parameters/IdempotencyKey"}
        - {$ref: "#/components/parameters/OrderProof"}
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
      responses:
        "200": {$ref: "#/components/responses/ChangedTicket"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Refused"}
        "410": {$ref: "#/components/responses/Archived"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/NotJson"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /tickets/{code}:
    parameters:
      - name: code
        in: path
        required: true
        schema: {$ref: "#/components/schemas/TypedCode"}
    get:
      operationId: getTicket
      tags: [tickets]
      summary: Returns a ticket without using it.
      description: The reason of a refusal is `replaced`. Needs the role `door`.
      responses:
        "200":
          description: The ticket. Nobody has seen a newer state before this request began.
          headers:
            Cache-Control: {$ref: "#/components/headers/NoStore"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: TicketResponse
                type: object
                required: [data]
                properties:
                  data: {$ref: "#/components/schemas/Ticket"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Refused"}
        "410": {$ref: "#/components/responses/Archived"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /admissions:
    post:
      operationId: admit
      tags: [tickets]
      summary: Admits the holder of a code at a door, or undoes that.
      description: |
        Of any number of requests with different keys, exactly one admits a ticket at a door. The
        reason of a refusal is the first of `replaced`, `cancelled`, `wrong_place`,
        `already_admitted` and `too_many` that applies. That of an undo is `replaced` or
        `not_admitted`. Needs the role `door`.
      parameters:
        - {$ref: "#/components/parameters/IdempotencyKey"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [code, at]
              properties:
                code: {$ref: "#/components/schemas/TypedCode"}
                at: {$ref: "#/components/schemas/Place"}
                undo:
                  description: Takes the admission back, so that the ticket can be admitted there again.
                  type: boolean
                  default: false
                admission:
                  description: |
                    Only with `undo`. The `time` of the admission that you mean, as the store showed it. If the ticket has
                    got in again since, the undo gets `not_admitted`. Without this field, it takes
                    back the present admission.
                  type: string
                  maxLength: 40
      responses:
        "200": {$ref: "#/components/responses/ChangedTicket"}
        "400": {$ref: "#/components/responses/Invalid"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Refused"}
        "410": {$ref: "#/components/responses/Archived"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "415": {$ref: "#/components/responses/NotJson"}
        "422": {$ref: "#/components/responses/KeyReused"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}
    get:
      operationId: countAdmissions
      tags: [tickets]
      summary: Returns how many tickets and seats are admitted at a door now.
      description: An unknown name has no admissions. Needs the role `door`.
      parameters:
        - name: at
          in: query
          required: true
          schema: {$ref: "#/components/schemas/Place"}
      responses:
        "200":
          description: The count. It can lag by 2 seconds.
          headers:
            Cache-Control: {$ref: "#/components/headers/NoStore"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: AdmissionCountResponse
                type: object
                required: [data]
                properties:
                  data: {$ref: "#/components/schemas/AdmissionCount"}
        "400": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /events:
    get:
      operationId: listEvents
      tags: [feed]
      summary: Returns one page of the feed.
      description: |
        The feed has no gaps and no repeats. Needs the role `sell`.
      parameters:
        - {$ref: "#/components/parameters/AfterEvent"}
        - {$ref: "#/components/parameters/IgnoredView"}
        - name: limit
          in: query
          description: The largest number of events in the page.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
      responses:
        "200":
          description: A page of events. Only an empty page means that the reader is up to date.
          headers:
            Cache-Control: {$ref: "#/components/headers/NoStore"}
            Link: {$ref: "#/components/headers/NextPage"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: FeedEventListResponse
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items: {$ref: "#/components/schemas/FeedEvent"}
        "400": {$ref: "#/components/responses/Invalid"}
        "410": {$ref: "#/components/responses/EventGone"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /reports/sales:
    get:
      operationId: getSalesReport
      tags: [reports]
      summary: Returns the ordered and the cancelled units with their money.
      description: |
        Units and money count on the day on which they happened. So a cancellation counts with its
        amount on its own day, also if its order is before `from` or archived. The report shows the
        store at one time, and has everything that was acknowledged before the request.

        The first request for a range and a zone counts all orders, and a repetition at the same front
        end only the new ones. After status 503, a repetition continues the work. A report with more
        than 200,000 rows gets status 400 with `last_day`. Needs the role `sell`.
      parameters:
        - name: by
          in: query
          description: Whether a row is one product on one day, or one product on all days.
          schema: {type: string, enum: [day, product], default: day}
        - {$ref: "#/components/parameters/FirstDay"}
        - {$ref: "#/components/parameters/LastDay"}
        - {$ref: "#/components/parameters/Zone"}
        - name: product
          in: query
          description: Selects the rows of these products. Repeat the parameter for each one.
          schema: {type: array, maxItems: 100, items: {$ref: "#/components/schemas/Name"}}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: |
            All rows in which something was sold, cancelled or refunded, in the order of the day and
            then of the code points of the name. There are no pages.
          headers:
            Cache-Control: {$ref: "#/components/headers/NoStore"}
            ETag:
              description: Changes with every change of the orders and the checkouts.
              required: true
              schema: {type: string}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: SalesRowListResponse
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items: {$ref: "#/components/schemas/SalesRow"}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "410": {$ref: "#/components/responses/DaysArchived"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /reports/takings:
    get:
      operationId: getTakings
      tags: [reports]
      summary: Returns the money of one day by how it was paid.
      description: |
        The rows add up to that day of `/reports/sales`. Needs the role `sell`.
      parameters:
        - name: day
          in: query
          description: Without it, today.
          schema: {$ref: "#/components/schemas/Day"}
        - {$ref: "#/components/parameters/Zone"}
      responses:
        "200":
          description: One row for each label of that day, and then one for the shop.
          headers:
            Cache-Control: {$ref: "#/components/headers/NoStore"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: TakingsListResponse
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items: {$ref: "#/components/schemas/Takings"}
        "400": {$ref: "#/components/responses/Invalid"}
        "410": {$ref: "#/components/responses/DaysArchived"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /reports/bookings:
    get:
      operationId: listBookings
      tags: [reports]
      summary: Returns each sale, refund and payout of some days, oldest first.
      description: |
        They add up to `/reports/sales` and `/reports/takings`. Follow `Link` until there is none, also
        after an empty page. All pages show the store as it was at the time of the first one. Needs the
        role `sell`.
      parameters:
        - {$ref: "#/components/parameters/FirstDay"}
        - {$ref: "#/components/parameters/LastDay"}
        - {$ref: "#/components/parameters/Zone"}
        - name: after
          in: query
          description: The cursor from the `Link` of the previous page.
          schema: {type: string}
      responses:
        "200":
          description: A page of bookings.
          headers:
            Cache-Control: {$ref: "#/components/headers/NoStore"}
            Link: {$ref: "#/components/headers/NextPage"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: BookingListResponse
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items: {$ref: "#/components/schemas/Booking"}
        "400": {$ref: "#/components/responses/Invalid"}
        "410":
          $ref: "#/components/responses/EventGone"
          description: The range reaches into archived orders, or a restore has lost the data that the cursor points to.
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /reports/days:
    get:
      operationId: getSalesByDay
      tags: [reports]
      summary: Returns the sums of all products for each day.
      description: |
        Counts as `/reports/sales` does, and shares its reading of the orders with the report by
        product of the same range and zone. Needs the role `sell`.
      parameters:
        - {$ref: "#/components/parameters/FirstDay"}
        - {$ref: "#/components/parameters/LastDay"}
        - {$ref: "#/components/parameters/Zone"}
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: The days on which something was sold, cancelled or refunded, oldest first.
          headers:
            Cache-Control: {$ref: "#/components/headers/NoStore"}
            ETag:
              description: Changes with every change of the orders and the checkouts.
              required: true
              schema: {type: string}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: DaySumListResponse
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items: {$ref: "#/components/schemas/DaySum"}
        "304": {$ref: "#/components/responses/NotModified"}
        "400": {$ref: "#/components/responses/Invalid"}
        "410": {$ref: "#/components/responses/DaysArchived"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /cluster:
    get:
      operationId: getCluster
      tags: [nodes]
      summary: Returns the state of all nodes, as the nodes themselves report it.
      responses:
        "200":
          description: The answers of all nodes, and what follows from them together.
          headers:
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: ClusterResponse
                type: object
                required: [data]
                properties:
                  data: {$ref: "#/components/schemas/Cluster"}
        default: {$ref: "#/components/responses/Error"}

  /status:
    get:
      operationId: getStatus
      tags: [nodes]
      summary: Returns the state of the node that answers. Every node has this path.
      description: In the full view, a busy front end has `details.busy.waiting`, the sales that wait.
      parameters:
        - {$ref: "#/components/parameters/View"}
      responses:
        "200":
          description: The state of the node.
          headers:
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/NodeStatus"}
        default: {$ref: "#/components/responses/Error"}

  /streams:
    get:
      operationId: streamForPage
      tags: [nodes]
      summary: Sends what a page shows, for as long as the client reads.
      parameters:
        - name: topics
          in: query
          description: The topics, separated by commas. Without it, all topics.
          schema:
            type: string
            pattern: "^(products|cluster|orders|verdict)(,(products|cluster|orders|verdict))*$"
          example: products,orders
      responses:
        "200": {$ref: "#/components/responses/Events"}
        "400": {$ref: "#/components/responses/Invalid"}
        "406": {$ref: "#/components/responses/NotAcceptable"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /reports/orders:
    get:
      operationId: findOrders
      tags: [reports]
      summary: Returns the full orders of a product or a pool, or those that are owed money, sorted by number.
      description: |
        Each request looks through the orders for a short time only. So follow `Link` until there is
        none, also after an empty page. An unknown name has no orders. Needs the role `sell`.
      parameters:
        - name: product
          in: query
          description: Selects the orders of this product.
          schema: {$ref: "#/components/schemas/Name"}
        - name: pool
          in: query
          description: Selects the orders that took units of this pool, whatever their products use now.
          schema: {$ref: "#/components/schemas/Name"}
        - name: still_owed
          in: query
          description: Selects the orders for which staff have yet to pay money back.
          schema: {type: boolean, enum: [true]}
        - name: after
          in: query
          description: The number of the last order before the page. If the next one is archived, the status is 410.
          schema: {type: integer, format: int64, minimum: -1, default: -1}
        - name: limit
          in: query
          description: The largest number of orders in the page.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 1000}
      responses:
        "200":
          description: A page of orders in the full view.
          headers:
            Cache-Control: {$ref: "#/components/headers/NoStore"}
            Link: {$ref: "#/components/headers/NextPage"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: OrderListResponse
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items: {$ref: "#/components/schemas/Order"}
        "400": {$ref: "#/components/responses/Invalid"}
        "410": {$ref: "#/components/responses/Archived"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /reports/minutes:
    get:
      operationId: getSalesByMinute
      tags: [reports]
      summary: Returns the units that were ordered in each minute, and their price, before cancellations.
      description: |
        Begin with `since_ms`, and then send the `after` of each answer. Each order counts in one
        answer, so add up the answers: several can have the same minute. Needs the role `sell`.
      parameters:
        - name: since_ms
          in: query
          description: |
            Begins with the first order at or after this time, in milliseconds since 1970. If that may
            be an archived one, the status is 410.
          schema: {type: integer, format: int64, minimum: 0}
        - name: after
          in: query
          description: The number of the last order that is not to count. Give this or `since_ms`.
          schema: {type: integer, format: int64, minimum: -1}
      responses:
        "200":
          description: The sums of the next orders.
          headers:
            Cache-Control: {$ref: "#/components/headers/NoStore"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: SalesByMinuteResponse
                type: object
                required: [data]
                properties:
                  data:
                    title: SalesByMinute
                    type: object
                    required: [minutes, after, more]
                    properties:
                      minutes:
                        description: The minutes that have orders, oldest first.
                        type: array
                        items:
                          title: MinuteSum
                          type: object
                          required: [minute, sold, revenue]
                          properties:
                            minute: {description: "Its beginning, in UTC.", type: string, format: date-time}
                            sold: {type: integer, format: int64, minimum: 1}
                            revenue: {type: number, minimum: 0, x-money: true}
                      after: {description: The last order that is counted., type: integer, format: int64, minimum: -1}
                      more: {description: Whether further orders exist already., type: boolean}
        "400": {$ref: "#/components/responses/Invalid"}
        "410": {$ref: "#/components/responses/Archived"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /seller:
    get:
      operationId: getSeller
      summary: Returns the currency and the time zone in which the seller shows money and times.
      responses:
        "200":
          description: The settings `currency` and `zone`.
          headers:
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: SellerResponse
                type: object
                required: [data]
                properties:
                  data: {$ref: "#/components/schemas/Seller"}
        "400": {$ref: "#/components/responses/Invalid"}
        default: {$ref: "#/components/responses/Error"}

  /access:
    get:
      operationId: getAccess
      summary: Returns who the client is, and what it may do.
      responses:
        "200":
          description: The client. In a store without certificates, everybody has the role `operate`.
          headers:
            Cache-Control: {$ref: "#/components/headers/NoStore"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: AccessResponse
                type: object
                required: [data]
                properties:
                  data:
                    title: Access
                    type: object
                    required: [role]
                    properties:
                      name: {description: "The name of its token or certificate, if it has one.", type: string}
                      role: {type: string, enum: [read, buy, door, sell, operate]}
        "400": {$ref: "#/components/responses/Invalid"}
        default: {$ref: "#/components/responses/Error"}

  /restores:
    get:
      operationId: listRestores
      tags: [orders]
      summary: Returns the restores of the store, oldest first.
      description: A loss that an operator has accepted counts as a restore.
      responses:
        "200":
          description: The restores.
          headers:
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: RestoreListResponse
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items: {$ref: "#/components/schemas/Restore"}
        "400": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /lost-periods:
    get:
      operationId: listLostPeriods
      tags: [orders]
      summary: Returns for each restore the time whose sales, refunds and admissions may be lost, oldest first.
      description: Needs the role `door`.
      responses:
        "200":
          description: The periods.
          headers:
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/json:
              schema:
                title: LostPeriodListResponse
                type: object
                required: [data]
                properties:
                  data:
                    type: array
                    items:
                      title: LostPeriod
                      type: object
                      required: [from_ms, until_ms]
                      properties:
                        from_ms: {type: integer, format: int64, description: "The time of the last order or other change that the store has kept. For an accepted loss, the period also has what the store did between its last kept order and the acceptance."}
                        until_ms: {type: integer, format: int64, description: When the restored store began to run or the loss was accepted.}
        "400": {$ref: "#/components/responses/Invalid"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /streams/orders:
    get:
      operationId: streamOrders
      tags: [orders]
      summary: Sends each new order exactly once, for as long as the client reads.
      description: |
        A client that resumes at or after the `first_order` of a `Restore` first gets it as the event
        `restored`. The event `start` has the time of the last restore in `restored_ms`.
      parameters:
        - name: after
          in: query
          description: |
            The number of the last order that the client has, or -1 for all orders that are not
            archived. Without it, the stream begins with the next new order.
          schema: {type: integer, format: int64, minimum: -1}
        - {$ref: "#/components/parameters/View"}
        - name: Last-Event-ID
          in: header
          description: Takes precedence over `after`. Browsers send it when they reconnect.
          schema: {type: integer, format: int64, minimum: -1}
      responses:
        "200": {$ref: "#/components/responses/Events"}
        "400": {$ref: "#/components/responses/Invalid"}
        "406": {$ref: "#/components/responses/NotAcceptable"}
        "410": {$ref: "#/components/responses/Archived"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /streams/events:
    get:
      operationId: streamEvents
      tags: [feed]
      summary: Sends the feed, for as long as the client reads.
      description: |
        The data of each server-sent event is a `FeedEvent`, whose `id` and `type` are also the id
        and the name of the event. Needs the role `sell`.
      parameters:
        - {$ref: "#/components/parameters/AfterEvent"}
        - {$ref: "#/components/parameters/IgnoredView"}
        - name: Last-Event-ID
          in: header
          description: Takes precedence over `after`. Browsers send it when they reconnect.
          schema: {type: string}
      responses:
        "200": {$ref: "#/components/responses/Events"}
        "400": {$ref: "#/components/responses/Invalid"}
        "406": {$ref: "#/components/responses/NotAcceptable"}
        "410": {$ref: "#/components/responses/EventGone"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /streams/products:
    get:
      operationId: streamProducts
      tags: [products]
      summary: Sends the state of the products whenever it changes, for as long as the client reads.
      responses:
        "200": {$ref: "#/components/responses/Events"}
        "406": {$ref: "#/components/responses/NotAcceptable"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /streams/cluster:
    get:
      operationId: streamCluster
      tags: [nodes]
      summary: Sends the state of the nodes and what happens to them, for as long as the client reads.
      responses:
        "200": {$ref: "#/components/responses/Events"}
        "406": {$ref: "#/components/responses/NotAcceptable"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Error"}

  /openapi:
    get:
      operationId: getDescription
      summary: Returns this document, in JSON if `Accept` names JSON, and otherwise in YAML.
      parameters:
        - {$ref: "#/components/parameters/IfNoneMatch"}
      responses:
        "200":
          description: This document.
          headers:
            ETag: {$ref: "#/components/headers/ContentTag"}
            Vary: {$ref: "#/components/headers/VaryByAccept"}
            X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
          content:
            application/yaml:
              schema: {type: string}
            application/json:
              schema: {type: object}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Error"}

components:
  securitySchemes:
    token:
      description: |
        Needed only if the store encrypts its connections. `toyctl token create` creates a token.
        Without a valid token, the status is 401, and without the permission it is 403.
        A front end that has not reached the order leader for ten seconds answers with status 503.
        An `Idempotency-Key` belongs to the name of the token or certificate.

        Each of the roles `read`, `buy`, `sell` and `operate` includes those before it. `buy` places
        orders, creates checkouts, and uses each checkout whose id it knows. `sell` cancels orders,
        lists checkouts, reads the feed and sees who placed an order. `operate` changes products.

        The role `door` only admits tickets, reads them by their codes, and reads products, pools and
        `/access`. `sell` and `operate` include it.
      type: http
      scheme: bearer

  parameters:
    FirstDay:
      name: from
      in: query
      description: The first day. Without it, the report begins with the first order.
      schema: {$ref: "#/components/schemas/Day"}
    LastDay:
      name: to
      in: query
      description: The last day. Without it, the report ends now.
      schema: {$ref: "#/components/schemas/Day"}
    Zone:
      name: zone
      in: query
      description: The name of the IANA time zone whose days count. Without it, the store's zone.
      schema: {type: string}
      example: Europe/Berlin
    OrderNumber:
      name: number
      in: path
      required: true
      schema: {$ref: "#/components/schemas/OrderNumber"}
      example: 0
    CheckoutId:
      name: id
      in: path
      required: true
      schema: {$ref: "#/components/schemas/CheckoutId"}
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      description: |
        A key belongs to one client and one path. The store remembers it for ever, but only after a
        success. A repeat with the same body changes nothing, and returns the current state. Keys
        are compared as sent, quotes included.
      schema: {type: string, minLength: 1, maxLength: 255, pattern: "^[ -~]*$"}
    OrderProof:
      name: Order-Proof
      in: header
      description: |
        The proof of the order that is meant. If the number names another order or none, the request
        is refused with `wrong_order`, also if its key is known. A repeat may add or omit the proof.
        From the first number that a restore or an accepted loss gives again, a new request without
        a proof gets status 428.
      schema: {$ref: "#/components/schemas/Proof"}
    View:
      name: view
      in: query
      description: Selects the full view, which has further fields.
      schema: {type: string, enum: [full]}
    IgnoredView:
      name: view
      in: query
      deprecated: true
      description: Has no effect.
      schema: {type: string, enum: [full, all]}
    AfterTicket:
      name: after
      in: query
      description: The last ticket before the page, as `ORDER-UNIT`. Without it, the first page.
      schema: {type: string, pattern: "^[0-9]+-[0-9]+$"}
      example: 41-2
    TicketLimit:
      name: limit
      in: query
      description: The largest number of tickets in the page.
      schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
    Group:
      name: group
      in: query
      description: Selects those with exactly this group. An empty text selects all.
      schema: {$ref: "#/components/schemas/Group"}
    Dated:
      name: dated
      in: query
      description: With `true`, selects evenings, their shares, and the products that use either. With `false`, selects all others.
      schema: {type: boolean}
    StartsFrom:
      name: starts_from
      in: query
      description: Selects the evenings that begin at this time or later, or their products. The earliest evening comes first.
      schema: {type: string, format: date-time}
    StartsBefore:
      name: starts_before
      in: query
      description: Selects the evenings that begin before this time, or their products. Without `starts_from`, the latest evening comes first.
      schema: {type: string, format: date-time}
    Search:
      name: search
      in: query
      description: Selects those whose name, title, group and evenings (as in Thu 2 Apr 2037, 20:00) contain all these words, apart from letter case and accents.
      schema: {type: string, maxLength: 128}
    AfterEvent:
      name: after
      in: query
      description: |
        The id of the last event that the client has, or `now` for new events only. Without it, the
        feed begins at the first order that is not archived.
      schema: {type: string, minLength: 1, maxLength: 128}
    IfNoneMatch:
      name: If-None-Match
      in: header
      description: The `ETag` of an earlier response. If nothing has changed, the status is 304.
      schema: {type: string}

  headers:
    ContentTag:
      description: A text in quotes that changes whenever the body changes.
      required: true
      schema: {type: string, pattern: '^"[^"]+"$'}
    NextPage:
      description: The address of the next page. A short page can have one too.
      schema: {type: string, pattern: '^</[^>]+>; rel="next"$'}
    NoStore:
      description: Forbids caches to store the response.
      required: true
      schema: {const: no-store}
    Replayed:
      description: Present if the request has a key, and an earlier request has made the change.
      schema: {const: "true"}
    VaryByAccept:
      description: The request header on which the format of the body depends.
      schema: {const: Accept}
    RetryAfter:
      description: The number of seconds after which the client can repeat the request. A write of unknown outcome gets none if it is not safe to repeat.
      schema: {type: integer, minimum: 0}
    Allow:
      description: The methods that the path allows. Present if the status is 405.
      schema: {type: string}
    RequestId:
      description: |
        The id of the request, which is also in the log of the front end if the status is 5xx. It is
        the id that the client sent, if that has 1 to 128 letters, digits or characters of
        `-._~+/=:@`. Otherwise the front end creates an id.
      required: true
      schema: {$ref: "#/components/schemas/RequestId"}
    RepeatedRequestId:
      description: The id of the request. Present if the request has this header.
      schema: {$ref: "#/components/schemas/RequestId"}

  responses:
    ChangedCheckout:
      description: The checkout after the request.
      headers:
        Idempotent-Replayed: {$ref: "#/components/headers/Replayed"}
        X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
      content:
        application/json:
          schema:
            title: CheckoutResponse
            type: object
            required: [data]
            properties:
              data: {$ref: "#/components/schemas/Checkout"}
    Tickets:
      description: |
        A page of tickets. Only a page without `Link` is the last one. Nobody has seen a newer state
        before this request began.
      headers:
        Cache-Control: {$ref: "#/components/headers/NoStore"}
        Link: {$ref: "#/components/headers/NextPage"}
        X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
      content:
        application/json:
          schema:
            title: TicketListResponse
            type: object
            required: [data]
            properties:
              data:
                type: array
                items: {$ref: "#/components/schemas/Ticket"}
    ChangedTicket:
      description: The ticket after the request.
      headers:
        Idempotent-Replayed: {$ref: "#/components/headers/Replayed"}
        X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
      content:
        application/json:
          schema:
            title: TicketResponse
            type: object
            required: [data]
            properties:
              data: {$ref: "#/components/schemas/Ticket"}
    NotModified:
      description: The resource still has the tag in `If-None-Match`.
      headers:
        ETag:
          description: The tag of the resource.
          required: true
          schema: {type: string}
        Cache-Control:
          description: Present if the response with the status 200 has it.
          schema: {type: string}
        Cache-Status:
          description: Present if the response with the status 200 has it.
          schema: {type: string}
        Vary: {$ref: "#/components/headers/VaryByAccept"}
        X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
    Invalid:
      description: The request is malformed, or a value is out of range.
      headers:
        Vary: {$ref: "#/components/headers/VaryByAccept"}
        X-Request-Id: {$ref: "#/components/headers/RequestId"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Error"}
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    NotFound:
      description: There is no such product, pool, order, checkout, ticket or path.
      headers:
        Vary: {$ref: "#/components/headers/VaryByAccept"}
        X-Request-Id: {$ref: "#/components/headers/RequestId"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Error"}
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    NotAcceptable:
      description: A stream is sent as `text/event-stream`, which `Accept` excludes.
      headers:
        Vary: {$ref: "#/components/headers/VaryByAccept"}
        X-Request-Id: {$ref: "#/components/headers/RequestId"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Error"}
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    NotEnoughStock:
      description: |
        Stock, a limit, a sale time or a queue refuses the purchase. A later request with the same
        key can succeed. The error has a `reason` if the request has a `customer`, and if a pool or
        a sale time refuses.
      headers:
        Vary: {$ref: "#/components/headers/VaryByAccept"}
        X-Request-Id: {$ref: "#/components/headers/RequestId"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Error"}
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    ProductExists:
      description: |
        A product to add exists or looks like another one, the catalog is full, or the store refuses
        a change with the reason `below_zero`, `version_changed`, `in_use` or `would_oversell`.
        Nothing has changed.
      headers:
        Vary: {$ref: "#/components/headers/VaryByAccept"}
        X-Request-Id: {$ref: "#/components/headers/RequestId"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Error"}
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    Refused:
      description: The store refuses the request. The field `reason` tells a program why.
      headers:
        Vary: {$ref: "#/components/headers/VaryByAccept"}
        X-Request-Id: {$ref: "#/components/headers/RequestId"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Error"}
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    EventGone:
      description: The orders after this event are archived, or a restore has lost the event.
      headers:
        Cache-Control: {$ref: "#/components/headers/NoStore"}
        Vary: {$ref: "#/components/headers/VaryByAccept"}
        X-Request-Id: {$ref: "#/components/headers/RequestId"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Error"}
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    Retired:
      description: The product or pool is retired. Its orders remain.
      headers:
        Cache-Control: {$ref: "#/components/headers/NoStore"}
        Vary: {$ref: "#/components/headers/VaryByAccept"}
        X-Request-Id: {$ref: "#/components/headers/RequestId"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Error"}
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    Archived:
      description: |
        An operator has archived the order, or the first order that the request asks for. The
        message names the first order that the store still has.
      headers:
        Cache-Control: {$ref: "#/components/headers/NoStore"}
        Vary: {$ref: "#/components/headers/VaryByAccept"}
        X-Request-Id: {$ref: "#/components/headers/RequestId"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Error"}
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    DaysArchived:
      description: |
        The range reaches into archived orders. `first_day` is the earliest `from` that does not.
      headers:
        Cache-Control: {$ref: "#/components/headers/NoStore"}
        Vary: {$ref: "#/components/headers/VaryByAccept"}
        X-Request-Id: {$ref: "#/components/headers/RequestId"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Error"}
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    TooLarge:
      description: The body is longer than 64 KiB, or than 2 MiB for a new checkout.
      headers:
        Vary: {$ref: "#/components/headers/VaryByAccept"}
        X-Request-Id: {$ref: "#/components/headers/RequestId"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Error"}
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    NotJson:
      description: The body is not declared as JSON, or it is compressed.
      headers:
        Vary: {$ref: "#/components/headers/VaryByAccept"}
        X-Request-Id: {$ref: "#/components/headers/RequestId"}
        Accept-Encoding:
          description: Present if the body has a `Content-Encoding`, which the store does not support.
          schema: {const: identity}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Error"}
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    KeyReused:
      description: An earlier request with the same `Idempotency-Key` had another body.
      headers:
        Vary: {$ref: "#/components/headers/VaryByAccept"}
        X-Request-Id: {$ref: "#/components/headers/RequestId"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Error"}
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    Unavailable:
      description: |
        The store cannot answer now. A purchase may have happened nevertheless. It is safe to repeat
        the request with the same `Idempotency-Key`. A purchase, checkout, extension or admission
        without a key gets no `Retry-After` if its outcome is unknown.

        In a rush, `POST /orders` and `POST /checkouts` can get the message "too many buyers wait".
        Such a request had no effect, and its `Retry-After` is 1 to 5 s at random. From the third
        refusal in a row on one connection, each within a second of the one before, such a response
        comes a second late, and so does one with the status 429.
      headers:
        Vary: {$ref: "#/components/headers/VaryByAccept"}
        X-Request-Id: {$ref: "#/components/headers/RequestId"}
        Retry-After: {$ref: "#/components/headers/RetryAfter"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Error"}
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    Error:
      description: |
        Any other error of HTTP, such as 401 (no valid token), 405 (wrong method), 412 (`If-Match`)
        or 429 (too many requests).
      headers:
        WWW-Authenticate:
          description: Present twice if the status is 401, for `Basic` and for `Bearer`.
          schema: {type: string}
        Retry-After:
          description: The number of seconds to wait. Present if the status is 429.
          schema: {type: integer, minimum: 0}
        Vary: {$ref: "#/components/headers/VaryByAccept"}
        X-Request-Id: {$ref: "#/components/headers/RequestId"}
        Allow: {$ref: "#/components/headers/Allow"}
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Error"}
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    Events:
      description: |
        Server-sent events; the schema describes one of them. The stream ends only if the client is
        too slow, if its next order is archived, or if the front end stops. Below `/streams/`, a
        browser's `EventSource` gets the event `end` with the code `unavailable` in place of status
        429 or 5xx.
      headers:
        X-Accel-Buffering:
          description: Tells nginx to pass each event on at once.
          schema: {const: "no"}
        Cache-Control:
          description: Forbids caches to store the stream.
          required: true
          schema: {const: no-store}
        X-Request-Id: {$ref: "#/components/headers/RepeatedRequestId"}
      content:
        text/event-stream:
          schema: {$ref: "#/components/schemas/StreamEvent"}

  schemas:
    Restore:
      description: Orders from `first_order` on that a client has read before this time are lost.
      type: object
      required: [first_order, time_ms]
      properties:
        first_order: {$ref: "#/components/schemas/OrderNumber"}
        time_ms: {type: integer, format: int64, description: When the restored store began to run.}
    Name:
      description: |
        The name of a product or pool, which share one set of names. Names are compared in the
        normalization form C of Unicode.
      type: string
      minLength: 1
      maxLength: 64
    Price: {type: number, minimum: 0, maximum: 10000000, x-money: true}
    Action:
      description: |
        `add` adds a product, or sells a retired product again with only the new `quantity` on hand.
        `restock` adds units to the stock.
        `retire` ends the sale of a product. `set` changes the settings that it has.
        `adjust` corrects the stock by a difference, and `count` sets it; neither takes reserved or
        sold units. `add-pool` adds a pool, and all actions but `add` and `price` change one.
      type: string
      enum: [add, price, restock, retire, set, adjust, count, add-pool]
    ProductChange:
      type: object
      required: [action, name]
      additionalProperties: false
      properties:
        action: {$ref: "#/components/schemas/Action"}
        name: {$ref: "#/components/schemas/Name"}
        price:
          description: The new price. Required for `add` and `price`, and not allowed otherwise.
          $ref: "#/components/schemas/Price"
        quantity:
          description: |
            The additional units for `restock` and `adjust`, or the own units on hand after `add`,
            `add-pool` and `count`. Required for these actions, and not allowed otherwise. Only
            `adjust` takes a number below 0. One change moves at most 1000000000 units. For an
            unlimited stock, give `add`, `add-pool` or `count` the number 1000000000000, or the text
            `unlimited` instead. The store shows that number less the units that are taken.
          type: integer
          format: int64
          minimum: -1000000000
          maximum: 1000000000000
        restock:
          description: |
            Only for `add` and `set` of a product. Without it, `add` sets `never`. A product that
            uses a pool cannot have `auto`.
          $ref: "#/components/schemas/Restock"
        limit:
          description: Only for `add`, `add-pool` and `set`.
          $ref: "#/components/schemas/Limit"
        uses:
          description: Only for `add` and `set` of a product. An empty list removes all pools.
          $ref: "#/components/schemas/Uses"
        allow_oversell:
          description: |
            Only for `add`, `add-pool` and `set`. With true, you accept the risk of this product or
            pool for which the request has got the reason `would_oversell`.
          type: boolean
        opens_at:
          description: Only for `add`, `add-pool` and `set`.
          $ref: "#/components/schemas/NewSaleTime"
        closes_at:
          description: Only for `add`, `add-pool` and `set`. It must be after the opening.
          $ref: "#/components/schemas/NewSaleTime"
        queue:
          description: Only for `add-pool` and `set` of a pool.
          $ref: "#/components/schemas/Queue"
        pace:
          description: Only for `add-pool` and `set` of a pool.
          $ref: "#/components/schemas/Pace"
        title:
          description: Only for `add`, `add-pool` and `set`. An empty text removes it.
          $ref: "#/components/schemas/Title"
        group:
          description: Only for `add`, `add-pool` and `set`. An empty text removes it.
          $ref: "#/components/schemas/Group"
        listed:
          description: Only for `add` and `set` of a product.
          $ref: "#/components/schemas/Listed"
        starts_at:
          description: |
            Only for `add-pool` and `set` of a pool, which it makes an evening. Without `closes_at`, a
            new or moved evening closes 24 hours after its beginning.
          $ref: "#/components/schemas/NewSaleTime"
        part_of:
          description: Only for `add-pool` and `set` of a pool that is no evening. An empty text removes it.
          $ref: "#/components/schemas/PartOf"
        door:
          description: Only for `add-pool` and `set` of a pool.
          $ref: "#/components/schemas/Door"
        if_version:
          description: The `own_version` that was counted. Only for `count`, which needs it unless the change before it adds the same name.
          type: integer
          format: int64
          minimum: 0
        reason:
          description: Only for `adjust` and `count`.
          $ref: "#/components/schemas/Note"
    Restock:
      description: Whether a product that is sold out refills itself.
      type: string
      enum: [auto, never]
    Limit:
      description: |
        The most units that one customer may have reserved or bought, less the cancelled ones. 0
        means no limit.
      type: integer
      minimum: 0
      maximum: 1000000000
    Uses:
      description: |
        The units of each pool that one unit of the product takes. No pool occurs twice, and at most
        one has a queue.
      type: array
      maxItems: 32
      items:
        title: PoolUse
        type: object
        required: [name, quantity]
        properties:
          name: {$ref: "#/components/schemas/Name"}
          quantity: {$ref: "#/components/schemas/Quantity"}
    OwnQuantity: {description: "The product's own stock, without its pools.", type: integer, format: int64, minimum: 0}
    OwnVersion: {description: "The version of the own stock, for `if_version`.", type: integer, format: int64, minimum: 0}
    NewSaleTime:
      description: An RFC 3339 time with an offset, or `none`, which removes the time.
      type: string
    SaleTime: {description: A time in UTC. Absent if none is set., type: string, format: date-time}
    SaleState:
      description: |
        A sale is open from its opening up to, but not including, its close. A product is open while
        it and all its pools are.
      type: string
      enum: [upcoming, open, closed]
    Queue: {description: Whether checkouts can wait for the pool., type: boolean}
    Pace:
      description: The most turns in a minute, evenly spread. 0 means no limit.
      type: integer
      minimum: 0
      maximum: 1000000
    Pool:
      description: Its `reserved`, `sold` and `waiting` can lag by 2 seconds.
      type: object
      required: [name, quantity, reserved, sold, limit, state, queue, pace, waiting, version]
      properties:
        name: {$ref: "#/components/schemas/Name"}
        quantity: {description: The free units., type: integer, format: int64, minimum: 0}
        held: {description: "The units that requests have taken, and that do not count as reserved or sold yet. Absent if there are none.", type: integer, format: int64, minimum: 1}
        reserved: {description: The units in reserved checkouts., type: integer, format: int64, minimum: 0}
        sold: {description: The units that were ordered and not returned., type: integer, format: int64, minimum: 0}
        limit: {$ref: "#/components/schemas/Limit"}
        opens_at: {$ref: "#/components/schemas/SaleTime"}
        closes_at: {$ref: "#/components/schemas/SaleTime"}
        state: {$ref: "#/components/schemas/SaleState"}
        queue: {$ref: "#/components/schemas/Queue"}
        pace: {$ref: "#/components/schemas/Pace"}
        waiting: {description: The checkouts in the queue., type: integer, format: int64, minimum: 0}
        version: {type: integer, format: int64, minimum: 0}
        title: {$ref: "#/components/schemas/Title"}
        group: {$ref: "#/components/schemas/Group"}
        starts_at: {$ref: "#/components/schemas/SaleTime"}
        part_of: {$ref: "#/components/schemas/PartOf"}
        door: {$ref: "#/components/schemas/Door"}
        door_for_all: {description: "True if the pool is no evening and the seller has given it a door, so that it also admits tickets that have an evening. Otherwise absent.", type: boolean}
        called_off: {description: Absent unless the pool is called off., type: string, enum: [running, done]}
    CallOff:
      description: |
        The sums cover the whole call-off, whoever has asked for it. A dry run adds what would still
        happen. They are complete once `done` is true.
      type: object
      required: [pool, dry_run, done, orders, amount, owed, by_hand, released, waiting, held, products, warnings]
      properties:
        pool: {$ref: "#/components/schemas/Name"}
        number: {description: Names this call-off. Absent until it has begun., type: integer, format: int64, minimum: 1}
        dry_run: {type: boolean}
        done: {description: False if the request must be repeated., type: boolean}
        orders: {description: The orders with a refund., type: integer, format: int64, minimum: 0}
        amount: {$ref: "#/components/schemas/Amount"}
        owed:
          description: The part of `amount` that staff pay back with payouts. A payout does not lower it.
          $ref: "#/components/schemas/Amount"
        free:
          description: The part of `amount` that nobody has paid, and nobody pays back. Absent if it is 0.
          $ref: "#/components/schemas/Amount"
        by_hand:
          description: The part of `amount` that staff took. It includes `owed`.
          $ref: "#/components/schemas/Amount"
        released: {description: "The released reservations. In a dry run, only those that would be released.", type: integer, format: int64, minimum: 0}
        waiting: {description: The checkouts that waited in the pool's queue., type: integer, format: int64, minimum: 0}
        held: {description: "The units for which the call-off still waits, because they may become orders.", type: integer, format: int64, minimum: 0}
        products:
          description: The products that use the pool, and those whose orders took units of it.
          type: array
          items:
            title: CallOffProduct
            type: object
            required: [name, other_pools, orders, tickets, amount, refunded_orders, refunded_tickets, refunded_amount]
            properties:
              name: {$ref: "#/components/schemas/Name"}
              title: {$ref: "#/components/schemas/Title"}
              other_pools: {type: array, items: {$ref: "#/components/schemas/Name"}}
              choice: {description: Absent if nobody has chosen. The `amount` then lacks the open orders., type: string, enum: [cancel, refund, fair_share]}
              each:
                description: The money for each ticket, if the choice is `refund`.
                $ref: "#/components/schemas/Price"
              orders: {type: integer, format: int64, minimum: 0}
              tickets: {type: integer, format: int64, minimum: 0}
              amount: {$ref: "#/components/schemas/Amount"}
              refunded_orders: {description: The part of `orders` that has its refund already., type: integer, format: int64, minimum: 0}
              refunded_tickets: {type: integer, format: int64, minimum: 0}
              refunded_amount: {$ref: "#/components/schemas/Amount"}
        warnings: {description: Sentences for the seller., type: array, items: {type: string}}
    Payout:
      type: object
      required: [order_number, amount, paid_by, time]
      properties:
        order_number: {$ref: "#/components/schemas/OrderNumber"}
        amount: {$ref: "#/components/schemas/Amount"}
        paid_by: {type: string}
        time: {$ref: "#/components/schemas/LeaderTime"}
        by: {$ref: "#/components/schemas/By"}
    Payouts:
      type: object
      required: [order_number, owed, payouts]
      properties:
        order_number: {$ref: "#/components/schemas/OrderNumber"}
        owed:
          description: What staff have yet to pay back.
          $ref: "#/components/schemas/Amount"
        payouts: {description: Oldest first., type: array, items: {$ref: "#/components/schemas/Payout"}}
        proof:
          description: That of the order, also if it is archived.
          $ref: "#/components/schemas/Proof"
    Title: {description: What people read in place of the name., type: string, maxLength: 200}
    Group: {description: The show or the line of goods., type: string, maxLength: 100}
    Listed: {description: Whether a shop should offer the product. The store sells it in both cases., type: boolean}
    PartOf: {description: The evening of which the pool is a share., type: string, maxLength: 64}
    Door: {description: "Whether people are admitted at the pool. By default, a share and an unlimited pool have no door, and any other pool that is no evening admits only tickets without an evening.", type: boolean}
    Availability:
      description: |
        Whether the product can be bought: the first of these values that applies. It can lag by 2
        seconds. With `all_reserved`, nothing is free, but the end of reservations could change that.
      type: string
      enum: [called_off, closed, upcoming, on_sale, all_reserved, sold_out]
    Seller:
      description: The currency is missing if its setting is empty.
      type: object
      properties:
        currency: {description: A code of ISO 4217., type: string}
        zone: {description: The name of an IANA time zone., type: string}
    Note: {description: A text for people., type: string, minLength: 1, maxLength: 500}
    Quantity:
      type: integer
      minimum: 1
      maximum: 1000000
    OrderNumber:
      description: The orders of a store have the numbers 0, 1, 2 and so on, without a gap.
      type: integer
      format: int64
      minimum: 0
    RequestId:
      type: string
      pattern: "^[A-Za-z0-9._~+/=:@-]{1,128}$"
    Product:
      description: |
        Only the full view has the optional fields. Its `reserved` and `sold` can lag by 2 seconds.
      type: object
      required: [name, price, quantity]
      properties:
        name: {$ref: "#/components/schemas/Name"}
        price: {$ref: "#/components/schemas/Price"}
        quantity:
          description: |
            The units that are left: the least of the own stock and of what the pools allow, whatever
            sale times and queues say. It includes neither the units that checkouts have reserved nor
            those that the store holds for undecided requests.
          type: integer
          format: int64
          minimum: 0
        reserved: {description: The units in reserved checkouts., type: integer, format: int64, minimum: 0}
        sold: {description: The units that were ordered and not returned., type: integer, format: int64, minimum: 0}
        restock: {$ref: "#/components/schemas/Restock"}
        limit: {$ref: "#/components/schemas/Limit"}
        version: {description: The number in the `ETag` of the plain view., type: integer, format: int64, minimum: 0}
        own_quantity: {$ref: "#/components/schemas/OwnQuantity"}
        own_version: {$ref: "#/components/schemas/OwnVersion"}
        uses: {$ref: "#/components/schemas/Uses"}
        opens_at: {$ref: "#/components/schemas/SaleTime"}
        closes_at: {$ref: "#/components/schemas/SaleTime"}
        state: {$ref: "#/components/schemas/SaleState"}
        title: {$ref: "#/components/schemas/Title"}
        group: {$ref: "#/components/schemas/Group"}
        listed: {$ref: "#/components/schemas/Listed"}
        availability: {$ref: "#/components/schemas/Availability"}
    Order:
      description: |
        Only the full view has the optional fields. It has `checkout`, `customer` and `reference` if
        they exist and the client has the role `sell`. Only `/reports/orders` has `paid_by`,
        `exchange_of` and `refunded`.
      type: object
      required: [number, name, quantity]
      properties:
        number: {$ref: "#/components/schemas/OrderNumber"}
        name: {$ref: "#/components/schemas/Name"}
        quantity: {$ref: "#/components/schemas/Quantity"}
        unit_price: {$ref: "#/components/schemas/Price"}
        placed_at: {type: string, format: date-time}
        checkout: {$ref: "#/components/schemas/CheckoutId"}
        customer: {$ref: "#/components/schemas/Customer"}
        reference: {$ref: "#/components/schemas/Reference"}
        cancelled:
          description: |
            The units that are cancelled by now. Events and streams lack this field, and so do the
            answers of older nodes during an upgrade, and a single order while there is no leader.
          type: integer
          format: int64
          minimum: 0
        proof: {$ref: "#/components/schemas/Proof"}
        paid_by: {$ref: "#/components/schemas/PaidBy"}
        exchange_of:
          description: The order that was exchanged for this one.
          $ref: "#/components/schemas/OrderNumber"
        refunded: {description: The sum of all its refunds so far., type: number, minimum: 0, x-money: true}
    Proof:
      description: |
        Tells an order from another one that gets its number after a restore. It never changes, and
        is no secret. Keep it with the number, and send it as `Order-Proof`.
      type: string
      pattern: "^[0-9a-f]{16}$"
    Day: {type: string, format: date, pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}$"}
    SalesRow:
      description: Only a report by day has `day`. Money is exact, with two decimal places.
      type: object
      required: [name, sold, cancelled, revenue, refunded, net]
      properties:
        day: {$ref: "#/components/schemas/Day"}
        name: {$ref: "#/components/schemas/Name"}
        sold: &soldUnits {description: "The ordered units, also those cancelled later.", type: integer, format: int64, minimum: 0}
        cancelled: &cancelledUnits {description: "The cancelled units, restocked or not.", type: integer, format: int64, minimum: 0}
        revenue: &revenue {description: The price of the ordered units., type: number, minimum: 0, x-money: true}
        refunded: &refunded
          description: The amounts of the cancellations, whether the shop pays them back or not.
          type: number
          minimum: 0
          x-money: true
        net: &net {description: The revenue less the refunds. It can be negative., type: number, x-money: true}
    DaySum:
      description: The sums of one day's rows in the report of sales.
      type: object
      required: [day, sold, cancelled, revenue, refunded, net]
      properties:
        day: {$ref: "#/components/schemas/Day"}
        sold: *soldUnits
        cancelled: *cancelledUnits
        revenue: *revenue
        refunded: *refunded
        net: *net

    CheckoutId: {description: A random text. Whoever knows it can use the checkout., type: string}
    CheckoutState: {type: string, enum: [reserved, confirmed, released, expired, waiting]}
    Customer:
      description: The shop's name for the buyer. Required where a product or pool has a limit.
      type: string
      minLength: 1
      maxLength: 128
    Reference:
      description: The shop's name for a checkout, such as the number of a cart.
      type: string
      minLength: 1
      maxLength: 128
    Lifetime:
      description: The seconds from now, or from the turn in a queue, for which the units stay reserved.
      type: integer
      minimum: 1
      maximum: 86400
    Total: {description: The exact price of all lines., type: number, minimum: 0, x-money: true}
    Remaining: {description: The units of the order that are not cancelled., type: integer, format: int64, minimum: 0}
    PaidBy:
      description: How the seller's own staff moved the money, such as `cash` or `card`. Without it, the shop did.
      type: string
      minLength: 1
      maxLength: 32
    ByCard:
      description: |
        The part of the buyer's money that staff return by card. It becomes a further record under
        `card`, and the answer's `amount` lacks it. It needs `paid_by`, and must leave a rest for that label.
      type: number
      minimum: 0
      x-money: true
    Takings:
      description: The row without `paid_by` has all that the shop has moved.
      type: object
      required: [revenue, refunded, net]
      properties:
        paid_by: {$ref: "#/components/schemas/PaidBy"}
        revenue: *revenue
        refunded:
          description: The amounts of the cancellations and payouts. Under `owed`, a payout counts as negative.
          type: number
          x-money: true
        net: *net
    Booking:
      description: One movement of money. A payout has two, which move its amount from `owed` to its label.
      type: object
      required: [day, time, kind, order, name, sold, cancelled, revenue, refunded, net, paid_by, exchange_of, called_off]
      properties:
        day: {$ref: "#/components/schemas/Day"}
        time: {type: string, format: date-time}
        kind: {type: string, enum: [sale, refund, payout]}
        order: {$ref: "#/components/schemas/OrderNumber"}
        name: {$ref: "#/components/schemas/Name"}
        sold: *soldUnits
        cancelled: *cancelledUnits
        revenue: *revenue
        refunded: {description: The amount of a refund or a payout., type: number, x-money: true}
        net: *net
        paid_by: {description: "The label in the takings, or null for the shop.", type: [string, "null"]}
        exchange_of: {description: "The old order, in both parts of an exchange.", type: [integer, "null"], format: int64}
        called_off: {description: The pool whose call-off has made a refund., type: [string, "null"]}
    Difference:
      description: The new total less the value of the old tickets. The caller collects it, or returns it if it is negative.
      type: number
      x-money: true
    Exchange:
      type: object
      required: [cancellation, checkout, difference]
      properties:
        cancellation: {$ref: "#/components/schemas/Cancellation"}
        checkout: {$ref: "#/components/schemas/Checkout"}
        difference: {$ref: "#/components/schemas/Difference"}
    Checkout:
      type: object
      required: [id, state, total, lines]
      properties:
        id: {$ref: "#/components/schemas/CheckoutId"}
        state: {$ref: "#/components/schemas/CheckoutState"}
        customer: {$ref: "#/components/schemas/Customer"}
        reference: {$ref: "#/components/schemas/Reference"}
        paid_by: {$ref: "#/components/schemas/PaidBy"}
        exchange_of:
          description: The order whose tickets were exchanged for this checkout.
          $ref: "#/components/schemas/OrderNumber"
        expires_in:
          description: The whole seconds that remain. Present while the checkout is reserved.
          type: integer
          format: int64
          minimum: 0
        ahead:
          description: |
            At most this many checkouts wait before this one. Present while the checkout waits and
            has a position in the queue. It never grows.
          type: integer
          format: int64
          minimum: 0
        total: {$ref: "#/components/schemas/Total"}
        lines:
          description: One line for each product, in the order of their first mention.
          type: array
          items:
            title: CheckoutLine
            type: object
            required: [name, quantity, unit_price]
            properties:
              name: {$ref: "#/components/schemas/Name"}
              quantity: {$ref: "#/components/schemas/Quantity"}
              unit_price: {$ref: "#/components/schemas/Price"}
              order_number:
                description: Present if the checkout is confirmed.
                $ref: "#/components/schemas/OrderNumber"
              proof:
                description: Comes with `order_number`.
                $ref: "#/components/schemas/Proof"
    Cancellation:
      description: The fields `name`, `unit_price`, `checkout`, `customer` and `proof` describe the order.
      type: object
      required: [order_number, number, quantity, restock, reason, remaining, name, unit_price,
        if_unused, amount, pay_back, time]
      properties:
        order_number: {$ref: "#/components/schemas/OrderNumber"}
        quantity:
          description: It is 0 if only money was given back.
          type: integer
          minimum: 0
          maximum: 1000000
        restock: {type: boolean}
        reason: {type: [string, "null"]}
        remaining: {$ref: "#/components/schemas/Remaining"}
        name: {$ref: "#/components/schemas/Name"}
        unit_price: {$ref: "#/components/schemas/Price"}
        checkout:
          description: Only in the feed.
          $ref: "#/components/schemas/CheckoutId"
        customer: {$ref: "#/components/schemas/Customer"}
        proof: {$ref: "#/components/schemas/Proof"}
        called_off:
          description: The pool whose call-off has made this refund.
          $ref: "#/components/schemas/Name"
        number: {description: Counts the cancellations of the order., type: integer, format: int64, minimum: 1}
        units:
          description: The cancelled tickets. Absent if there are more than 1,000.
          $ref: "#/components/schemas/Units"
        if_unused: {type: boolean}
        amount: {$ref: "#/components/schemas/Amount"}
        pay_back: {$ref: "#/components/schemas/PayBack"}
        once: {$ref: "#/components/schemas/Once"}
        paid_by: {$ref: "#/components/schemas/PaidBy"}
        part_of:
          description: The `number` of the cancellation of which this is a further part, with another payer.
          type: integer
          format: int64
          minimum: 1
        counts_under:
          description: Only if `pay_back` is false. The label of its row in the takings, or an empty text for the shop.
          type: string
        owed:
          description: Only in the answer to a refund that the store has divided. What staff owe for all its parts; absent if it is 0.
          $ref: "#/components/schemas/Amount"
        exchanged_for:
          description: The checkout for which the tickets were exchanged.
          $ref: "#/components/schemas/CheckoutId"
        time: {$ref: "#/components/schemas/LeaderTime"}
        by: {$ref: "#/components/schemas/By"}
    Amount: {description: Money that the buyer gets back., type: number, minimum: 0, x-money: true}
    PayBack:
      description: False if the money is settled in another way, such as cash, so that the shop pays nothing.
      type: boolean
    Once:
      description: A label that only one cancellation of an order can have, whichever client sends it.
      type: string
      minLength: 1
      maxLength: 64
    Unit: {description: The number of a ticket in its order., type: integer, minimum: 1, maximum: 1000000}
    Units: {type: array, maxItems: 1000, uniqueItems: true, items: {$ref: "#/components/schemas/Unit"}}
    TypedCode:
      description: |
        The code of a ticket. Letter case, hyphens, spaces, and `O`, `I` or `L` for a digit do not
        matter. A text that is no code gets status 404.
      type: string
    Place:
      description: A door. It is a pool from which a ticket took units, or the ticket's product if it took none.
      type: string
      minLength: 1
      maxLength: 64
    Places:
      description: The seats that the ticket took of the door's pool, or 1 if the door is its product.
      type: integer
      format: int64
      minimum: 1
    LeaderTime: {description: "By the wall clock of the leader, in UTC.", type: string, format: date-time}
    By: {description: "The name of the client's token or certificate, if it had one.", type: string}
    Ticket:
      description: One unit of an order. Only the answer to an admission or an undo has `places`.
      type: object
      required: [code, order_number, unit, name, state, admissions]
      properties: &ticketFields
        code:
          description: Whoever knows it can get in. The answer to a code never shows another one.
          type: string
          pattern: "^[0-9A-HJKMNP-TV-Z]{16,26}$"
        order_number: {$ref: "#/components/schemas/OrderNumber"}
        unit: {$ref: "#/components/schemas/Unit"}
        name: {$ref: "#/components/schemas/Name"}
        value:
          description: Only in a list. Its price less its part of the order's refunds, or 0 once it is cancelled.
          $ref: "#/components/schemas/Amount"
        shop_took:
          description: Only in a list. The part of `value` that the shop has taken, also through exchanges.
          $ref: "#/components/schemas/Amount"
        staff_took:
          description: Only in a list. The part of `value` that staff have taken. Nobody has paid the rest.
          $ref: "#/components/schemas/Amount"
        paid_by:
          description: Only in a list. The label of its checkout.
          $ref: "#/components/schemas/PaidBy"
        state: {description: A ticket stays `valid` when it is admitted., type: string, enum: [valid, cancelled]}
        admissions:
          description: Those that are not undone, oldest first.
          type: array
          items:
            title: Admission
            type: object
            required: [at, time]
            properties:
              at: {$ref: "#/components/schemas/Place"}
              time: {$ref: "#/components/schemas/LeaderTime"}
              by: {$ref: "#/components/schemas/By"}
        places: {$ref: "#/components/schemas/Places"}
    OrderTicket:
      description: |
        A ticket in the list of an order, with the fields of `Ticket`. It has no `code` if the request
        has no proof, and a lost order may have had the same number.
      type: object
      required: [order_number, unit, name, state, admissions]
      properties: *ticketFields
    AdmissionCount:
      type: object
      required: [at, tickets, places]
      properties:
        at: {$ref: "#/components/schemas/Place"}
        tickets: {type: integer, format: int64, minimum: 0}
        places: {description: The seats that these tickets took of the pool., type: integer, format: int64, minimum: 0}
    FeedEventId: {description: An opaque text for `after` and `Last-Event-ID`., type: string}
    FeedEvent:
      oneOf:
        - {$ref: "#/components/schemas/CheckoutChanged"}
        - {$ref: "#/components/schemas/OrderPlaced"}
        - {$ref: "#/components/schemas/OrderCancelled"}
        - {$ref: "#/components/schemas/PoolDrawn"}
        - {$ref: "#/components/schemas/OrderRefunded"}
        - {$ref: "#/components/schemas/TicketChanged"}
    CheckoutChanged:
      description: The data are the checkout after the change.
      type: object
      required: [id, time, type, data]
      properties:
        id: {$ref: "#/components/schemas/FeedEventId"}
        time: {$ref: "#/components/schemas/LeaderTime"}
        type:
          type: string
          enum: [checkout.reserved, checkout.extended, checkout.confirmed, checkout.released,
            checkout.expired, checkout.waiting]
        data: {$ref: "#/components/schemas/Checkout"}
    OrderPlaced:
      description: The data are the full view of the order.
      type: object
      required: [id, time, type, data]
      properties:
        id: {$ref: "#/components/schemas/FeedEventId"}
        time: {$ref: "#/components/schemas/LeaderTime"}
        type: {type: string, enum: [order.placed]}
        data: {$ref: "#/components/schemas/Order"}
    OrderCancelled:
      description: The data are the cancellation.
      type: object
      required: [id, time, type, data]
      properties:
        id: {$ref: "#/components/schemas/FeedEventId"}
        time: {$ref: "#/components/schemas/LeaderTime"}
        type: {type: string, enum: [order.cancelled]}
        data: {$ref: "#/components/schemas/Cancellation"}
    PoolDrawn:
      description: |
        A draw has ordered the checkouts that came before the opening by the SHA-256 of the text
        `SEED:ID`, ascending.
      type: object
      required: [id, time, type, data]
      properties:
        id: {$ref: "#/components/schemas/FeedEventId"}
        time: {$ref: "#/components/schemas/LeaderTime"}
        type: {type: string, enum: [pool.drawn]}
        data:
          title: Draw
          type: object
          required: [name, seed, entries]
          properties:
            name: {$ref: "#/components/schemas/Name"}
            seed: {type: string, pattern: "^[0-9a-f]{64}$"}
            entries: {description: The checkouts in the draw., type: integer, format: int64, minimum: 0}
    OrderRefunded:
      description: A cancellation of 0 units has given money back.
      type: object
      required: [id, time, type, data]
      properties:
        id: {$ref: "#/components/schemas/FeedEventId"}
        time: {$ref: "#/components/schemas/LeaderTime"}
        type: {type: string, enum: [order.refunded]}
        data: {$ref: "#/components/schemas/Cancellation"}
    TicketChanged:
      description: No event has a code, and a replacement has no `at` and no `places`.
      type: object
      required: [id, time, type, data]
      properties:
        id: {$ref: "#/components/schemas/FeedEventId"}
        time: {$ref: "#/components/schemas/LeaderTime"}
        type: {type: string, enum: [ticket.admitted, ticket.undone, ticket.replaced]}
        data:
          title: TicketChange
          type: object
          required: [order_number, unit]
          properties:
            order_number: {$ref: "#/components/schemas/OrderNumber"}
            unit: {$ref: "#/components/schemas/Unit"}
            at: {$ref: "#/components/schemas/Place"}
            places: {$ref: "#/components/schemas/Places"}
            by: {$ref: "#/components/schemas/By"}
            proof:
              description: That of the order.
              $ref: "#/components/schemas/Proof"

    StreamEvent:
      description: |
        A server-sent event, after its `data` were parsed as JSON. Clients must ignore events whose
        names they do not know.
      oneOf:
        - description: The first event of `/streams/orders`, with the position of the client.
          title: StreamStart
          type: object
          required: [event, data]
          properties:
            id: {type: string}
            event: {type: string, enum: [start]}
            data:
              title: StreamStartData
              type: object
              required: [after]
              properties:
                after: {type: integer, format: int64, minimum: -1}
                restored_ms: {type: integer, format: int64, description: The `time_ms` of the last restore.}
        - description: A restore that has lost orders which the client of `/streams/orders` has read.
          title: StreamRestored
          type: object
          required: [event, data]
          properties:
            id: {type: string}
            event: {type: string, enum: [restored]}
            data: {$ref: "#/components/schemas/Restore"}
        - description: An order in `/streams/orders`.
          title: StreamOrder
          type: object
          required: [event, data]
          properties:
            id: {type: string}
            event: {type: string, enum: [order]}
            data: {$ref: "#/components/schemas/Order"}
        - description: The products that have changed, or with `all` the beginning of a new list.
          title: StreamProducts
          type: object
          required: [event, data]
          properties:
            id: {type: string}
            event: {type: string, enum: [products]}
            data:
              title: StreamProductsData
              type: object
              required: [all, products]
              properties:
                all: {type: boolean}
                products:
                  type: array
                  items:
                    title: StreamedProduct
                    type: object
                    required: [name, price, quantity, version]
                    properties:
                      name: {$ref: "#/components/schemas/Name"}
                      price: {$ref: "#/components/schemas/Price"}
                      quantity: {type: integer, format: int64, minimum: 0}
                      version: {type: integer, format: int64, minimum: 0}
        - description: The number of all orders, and the newest 20.
          title: StreamOrders
          type: object
          required: [event, data]
          properties:
            id: {type: string}
            event: {type: string, enum: [orders]}
            data:
              title: StreamOrdersData
              type: object
              required: [time_ms, count, latest]
              properties:
                time_ms: {$ref: "#/components/schemas/Time"}
                count: {type: integer, format: int64, minimum: 0}
                latest: {type: array, items: {$ref: "#/components/schemas/Order"}}
        - description: Whether people can buy.
          title: StreamVerdict
          type: object
          required: [event, data]
          properties:
            id: {type: string}
            event: {type: string, enum: [verdict]}
            data: {$ref: "#/components/schemas/Verdict"}
        - description: The state of all nodes.
          title: StreamCluster
          type: object
          required: [event, data]
          properties:
            id: {type: string}
            event: {type: string, enum: [cluster]}
            data: {$ref: "#/components/schemas/Cluster"}
        - description: The counters of the last five minutes.
          title: StreamHistory
          type: object
          required: [event, data]
          properties:
            id: {type: string}
            event: {type: string, enum: [history]}
            data:
              title: StreamHistoryData
              type: object
              required: [samples]
              properties:
                samples:
                  type: array
                  items:
                    title: HistorySample
                    type: object
                    required: [time_ms, orders, purchases]
                    properties:
                      time_ms: {$ref: "#/components/schemas/Time"}
                      orders: {type: integer, format: int64, minimum: 0}
                      purchases:
                        title: PurchaseCounters
                        type: [object, "null"]
                        required: [count, total_ms]
                        properties: {count: {type: integer, format: int64}, total_ms: {type: number}}
                      checkouts: {$ref: "#/components/schemas/CheckoutCounters"}
        - description: What has happened to the nodes.
          title: StreamChanges
          type: object
          required: [event, data]
          properties:
            id: {type: string}
            event: {type: string, enum: [changes]}
            data:
              title: StreamChangesData
              type: object
              required: [all, changes]
              properties:
                all: {type: boolean}
                changes:
                  type: array
                  items:
                    title: ClusterChange
                    type: object
                    required: [time_ms, kind, node, text]
                    properties:
                      time_ms: {$ref: "#/components/schemas/Time"}
                      kind: {type: string, enum: [leader, no-leader, unreachable, starting, ready, restock]}
                      node: {type: string}
                      text: {type: string}
        - description: A change of a checkout in `/streams/events`.
          title: StreamCheckoutChanged
          type: object
          required: [event, data]
          properties:
            id: {type: string}
            event:
              type: string
              enum: [checkout.reserved, checkout.extended, checkout.confirmed, checkout.released,
                checkout.expired, checkout.waiting]
            data: {$ref: "#/components/schemas/CheckoutChanged"}
        - description: An order in `/streams/events`.
          title: StreamOrderPlaced
          type: object
          required: [event, data]
          properties:
            id: {type: string}
            event: {type: string, enum: [order.placed]}
            data: {$ref: "#/components/schemas/OrderPlaced"}
        - description: A cancellation in `/streams/events`.
          title: StreamOrderCancelled
          type: object
          required: [event, data]
          properties:
            id: {type: string}
            event: {type: string, enum: [order.cancelled]}
            data: {$ref: "#/components/schemas/OrderCancelled"}
        - description: A draw in `/streams/events`.
          title: StreamPoolDrawn
          type: object
          required: [event, data]
          properties:
            id: {type: string}
            event: {type: string, enum: [pool.drawn]}
            data: {$ref: "#/components/schemas/PoolDrawn"}
        - description: A refund of an amount in `/streams/events`.
          title: StreamOrderRefunded
          type: object
          required: [event, data]
          properties:
            id: {type: string}
            event: {type: string, enum: [order.refunded]}
            data: {$ref: "#/components/schemas/OrderRefunded"}
        - description: A change of a ticket in `/streams/events`.
          title: StreamTicketChanged
          type: object
          required: [event, data]
          properties:
            id: {type: string}
            event: {type: string, enum: [ticket.admitted, ticket.undone, ticket.replaced]}
            data: {$ref: "#/components/schemas/TicketChanged"}
        - description: Sent by `/streams` after a second without an event.
          title: StreamAlive
          type: object
          required: [event, data]
          properties:
            id: {type: string}
            event: {type: string, enum: [alive]}
            data: {type: object}
        - description: The last event of a stream.
          title: StreamEnd
          type: object
          required: [event, data]
          properties:
            id: {type: string}
            event: {type: string, enum: [end]}
            data:
              title: StreamEndData
              type: object
              required: [code, message]
              properties:
                code: {type: string, enum: [slow, archived, restored, stopping, unavailable]}
                message: {type: string}

    RefusalReason:
      description: |
        Why the status is 409.

        - `out_of_stock`: the `lines` of the error lack stock.
        - `limit_exceeded`: the customer would pass the limits of the `lines`.
        - `price_changed`: the `total` differs from `expected_total`.
        - `confirmed`, `released`, `expired`: the checkout has ended in this way.
        - `too_many`: the order has only `remaining` units left to cancel, the checkout has no
          extension left, or the `ticket` has had 2,000 admissions, undos and replacements.
        - `below_zero`: `adjust` would take more units than can be bought.
        - `version_changed`: the product no longer has the version in `if_version`.
        - `not_open`: the sale opens at `opens_at`.
        - `closed`: the sale has closed.
        - `others_waiting`: checkouts in a queue come first.
        - `already_waiting`: the customer already has a position in this queue.
        - `queue_full`: the store has no room for another waiting checkout.
        - `waiting`: the checkout has not had its turn yet.
        - `in_use`: a product on sale uses the pool that would be retired, or the call-off of the
          pool that would be opened is still running.
        - `replaced`: the `ticket` has a newer code.
        - `cancelled`: the `ticket`, or one of the `units` of a cancellation, is cancelled.
        - `wrong_place`: the `ticket` is not valid at this door.
        - `already_admitted`: the `ticket` is admitted at this door, or a cancellation with
          `if_unused` would take a ticket that was admitted.
        - `not_admitted`: the `ticket` has no admission at this door, or not the one that the undo names.
        - `too_much`: the order has only `remaining_amount` left to refund.
        - `already_refunded`: the order has a cancellation with this label in `once`, or a payout
          finds that nothing is owed.
        - `wrong_order`: the order with this `Order-Proof` does not have this number. A restore may
          have lost it.
        - `would_oversell`: the set-up could oversell or admit a ticket twice, and needs `allow_oversell`.
      type: string
      enum: [out_of_stock, limit_exceeded, price_changed, confirmed, released, expired, too_many,
        below_zero, version_changed, not_open, closed, others_waiting, already_waiting, queue_full,
        waiting, in_use, replaced, cancelled, wrong_place, already_admitted, not_admitted, too_much,
        already_refunded, wrong_order, would_oversell]
    Cause:
      description: With the reason `expired`, why a late payment could not take the units again.
      type: string
      enum: [out_of_stock, limit_exceeded, price_changed, not_open, closed, others_waiting, retired]
    ShortLines:
      description: Every product and pool of which more units are wanted than stock or a limit allow.
      type: array
      items:
        title: ShortLine
        type: object
        required: [name, wanted, available]
        properties:
          name: {$ref: "#/components/schemas/Name"}
          wanted: {description: "Above 1,000,000 only for a pool.", type: integer, format: int64, minimum: 1}
          available: {type: integer, format: int64, minimum: 0}

    Error:
      description: The body of an error response, unless `Accept` names `application/problem+json`.
      type: object
      required: [error]
      properties:
        error: &error
          title: ErrorDetails
          type: object
          required: [code, message, request_id]
          properties:
            code:
              description: The HTTP status.
              type: integer
            message: {type: string}
            reason: {$ref: "#/components/schemas/RefusalReason"}
            lines: {$ref: "#/components/schemas/ShortLines"}
            total: {$ref: "#/components/schemas/Total"}
            remaining: {$ref: "#/components/schemas/Remaining"}
            opens_at: {$ref: "#/components/schemas/SaleTime"}
            cause: {$ref: "#/components/schemas/Cause"}
            ticket: {$ref: "#/components/schemas/Ticket"}
            remaining_amount: {$ref: "#/components/schemas/Amount"}
            first_day: {$ref: "#/components/schemas/Day"}
            last_day: {$ref: "#/components/schemas/Day"}
            requested:
              description: The name, number, path or field in question.
              type: string
            suggestion:
              description: A similar name or path that exists.
              type: string
            request_id: {$ref: "#/components/schemas/RequestId"}
    Problem:
      description: |
        The body of an error response in the format of RFC 9457. It also has the field of the other
        format, so that a client can read `error` in both.
      type: object
      required: [type, title, status, detail, request_id, error]
      properties:
        error: *error
        type: {type: string, enum: ["about:blank"]}
        title:
          description: The name of the HTTP status.
          type: string
        status:
          description: The HTTP status.
          type: integer
        detail: {type: string}
        reason: {$ref: "#/components/schemas/RefusalReason"}
        lines: {$ref: "#/components/schemas/ShortLines"}
        total: {$ref: "#/components/schemas/Total"}
        remaining: {$ref: "#/components/schemas/Remaining"}
        opens_at: {$ref: "#/components/schemas/SaleTime"}
        cause: {$ref: "#/components/schemas/Cause"}
        ticket: {$ref: "#/components/schemas/Ticket"}
        remaining_amount: {$ref: "#/components/schemas/Amount"}
        first_day: {$ref: "#/components/schemas/Day"}
        last_day: {$ref: "#/components/schemas/Day"}
        requested:
          description: The name, number, path or field in question.
          type: string
        suggestion:
          description: A similar name or path that exists.
          type: string
        request_id: {$ref: "#/components/schemas/RequestId"}

    Verdict:
      description: Whether a purchase can succeed now.
      type: object
      required: [can_buy, reason]
      properties:
        can_buy: {type: boolean}
        reason: {description: "What is missing, or null if people can buy.", type: [string, "null"]}
    CheckoutCounters:
      description: |
        The new checkouts and confirms that have succeeded at this front end since its start, and
        the sum of their times.
      type: object
      required: [count, total_ms]
      properties: {count: {type: integer, format: int64}, total_ms: {type: number}}
    Cluster:
      type: object
      required: [cluster, observer, time_ms, verdict, health, groups, nodes]
      properties:
        cluster: {description: The name of the store., type: string}
        observer: {description: The node that asked all nodes., type: string}
        checkouts: {$ref: "#/components/schemas/CheckoutCounters"}
        time_ms: {$ref: "#/components/schemas/Time"}
        verdict: {$ref: "#/components/schemas/Verdict"}
        health:
          description: |
            `degraded` means that people can buy although a node is not ready. With `no-quorum`,
            nobody can buy, because the order replicas or the catalog have no leader that is ready.
          type: string
          enum: [healthy, degraded, no-quorum]
        groups:
          description: The order replicas and the catalog replicas.
          type: array
          items:
            title: ClusterGroup
            type: object
            required: [group, leader, term, preferred, agreed, transfer]
            properties:
              group: {type: string, enum: [order, catalog]}
              leader:
                description: The node that claims to lead in the highest term.
                type: [string, "null"]
              term: {type: [integer, "null"], format: int64}
              preferred: {description: The member that leads while it is up to date., type: string}
              agreed:
                description: Whether all members that answered name this leader in this term.
                type: boolean
              transfer:
                description: Whether the leader would transfer leadership to the preferred member.
                title: LeaderTransfer
                type: object
                required: [possible, reason]
                properties:
                  possible: {type: boolean}
                  reason: {type: [string, "null"]}
        nodes:
          type: array
          items:
            title: ClusterNode
            type: object
            required: [node, group, url, state, late, error, answer_ms, clock_ahead_ms, lag,
              last_answer, status]
            properties:
              node: {type: string}
              group: {type: string, enum: [order, catalog, frontend]}
              url: {type: string, format: uri}
              state: {type: string, enum: [ready, starting, waiting, unreachable]}
              late:
                description: Whether the node has not answered yet, so that its facts are old.
                type: boolean
              error: {description: Why the node did not answer., type: [string, "null"]}
              answer_ms: {type: number}
              clock_ahead_ms: {type: [integer, "null"], format: int64}
              lag:
                description: The number of committed log entries that the node lacks.
                type: [integer, "null"]
                format: int64
              last_answer:
                description: What the node had when it last answered. Null while it answers in time.
                title: LastAnswer
                type: [object, "null"]
                required: [time_ms, applied_index, orders]
                properties:
                  time_ms: {$ref: "#/components/schemas/Time"}
                  applied_index: {type: [integer, "null"], format: int64}
                  orders: {type: [integer, "null"], format: int64}
              status:
                oneOf:
                  - {$ref: "#/components/schemas/NodeStatus"}
                  - {type: "null"}

    NodeStatus:
      description: What a node says about itself. Fields that do not apply to the node are null.
      type: object
      required: [node, role, state, cluster, leader, term, commit_index, applied_index, orders, hash,
        missed, peers, pid, uptime_s, clock_ms, details]
      properties:
        node: {type: string}
        role: {type: string, enum: [leader, follower, catalog, frontend]}
        state:
          description: A node is `waiting` if it has been ready, and now waits for a leader.
          type: string
          enum: [ready, starting, waiting]
        cluster: {type: string}
        leader: {type: [string, "null"]}
        term: {type: [integer, "null"], format: int64}
        commit_index: {type: [integer, "null"], format: int64}
        applied_index: {type: [integer, "null"], format: int64}
        orders: {description: The number of orders of this replica., type: [integer, "null"], format: int64}
        hash: {description: The running hash of the order log., type: [string, "null"]}
        missed:
          description: Which orders the replica had missed when it started.
          type: [string, "null"]
        peers:
          description: The followers, as their leader sees them.
          type: [array, "null"]
          items:
            title: Peer
            type: object
            required: [node, lag, answer_age_ms, round_trip_ms]
            properties:
              node: {type: string}
              lag: {anyOf: [{type: integer, format: int64}, {type: "null"}]}
              answer_age_ms: {type: [integer, "null"], format: int64}
              round_trip_ms: {type: [number, "null"]}
        pid: {type: integer, format: int64}
        uptime_s: {type: number}
        clock_ms: {$ref: "#/components/schemas/Time"}
        details:
          description: Facts for people who observe the store. They can change with each version.
          type: object
          additionalProperties: true
    Time:
      description: A wall-clock time in milliseconds since 1970.
      type: integer
      format: int64
