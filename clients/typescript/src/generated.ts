// Generated from openapi.yaml by "npm run generate". Do not edit.

import type { Money } from './money.ts';

export const moneyFields: ReadonlySet<string> = new Set(["amount","by_card","by_hand","difference","each","expected_difference","expected_total","free","net","owed","price","refunded","refunded_amount","remaining_amount","revenue","shop_took","staff_took","total","unit_price","value"]);

export const fieldNames: ReadonlySet<string> = new Set(["action","admission","admissions","admit","after","agreed","ahead","all","allow_oversell","amount","answer_age_ms","answer_ms","applied_index","at","automatic","availability","available","buy","by","by_card","by_hand","callOffPool","called_off","can_buy","cancel","cancelOrder","cancel_others","cancellation","cancelled","cause","changeProducts","change_id","changes","checkout","checkouts","choice","clock_ahead_ms","clock_ms","closes_at","cluster","code","commit_index","confirm","confirmCheckout","content","cookie","count","countAdmissions","counts_under","createCheckout","currency","customer","data","dated","day","default","delete","detail","details","difference","done","door","door_for_all","dry_run","each","entries","error","event","exchangeTickets","exchange_of","exchanged_for","expected_difference","expected_total","expires_in","extendCheckout","fair_share","findOrders","first_day","first_order","free","from","from_ms","get","getAccess","getCheckout","getCluster","getDescription","getOrder","getOrderOrigin","getPayouts","getPool","getProduct","getSalesByDay","getSalesByMinute","getSalesReport","getSeller","getStatus","getTakings","getTicket","group","groups","hash","head","header","headers","health","held","id","if_expired","if_unused","if_version","kind","lag","last_answer","last_day","late","latest","leader","limit","lines","listBookings","listCancellations","listCancelledUnits","listCheckoutTickets","listCheckouts","listEvents","listLostPeriods","listOrderTickets","listOrders","listPools","listProductChanges","listProducts","listRestores","listSetupRisks","listed","log_index","message","minute","minutes","missed","more","name","net","newest","node","nodes","number","observer","once","opens_at","options","order","order_number","orders","other_pools","owed","own_quantity","own_version","pace","paid_by","parameters","part_of","patch","path","pathItems","payOutOrder","pay_back","payouts","peers","pid","placed_at","places","pool","possible","post","preferred","price","product","products","proof","purchases","put","quantity","query","queue","reason","reference","refunded","refunded_amount","refunded_orders","refunded_tickets","releaseCheckout","released","remaining","remaining_amount","replaceTicket","requestBodies","requestBody","request_id","requested","reserved","responses","restock","restored_ms","retired","revenue","role","round_trip_ms","samples","schemas","search","seed","shop_took","since_ms","sold","staff_took","starts_at","starts_before","starts_from","state","status","still_owed","streamCluster","streamEvents","streamForPage","streamOrders","streamProducts","suggestion","term","text","ticket","tickets","time","time_ms","title","to","topics","total","total_ms","trace","transfer","type","undo","unit","unit_price","units","until_ms","uptime_s","url","user","uses","value","verdict","version","view","wait","waiting","wanted","warnings","zone"]);

export const eventNames: ReadonlySet<string> = new Set(["alive","changes","checkout.confirmed","checkout.expired","checkout.extended","checkout.released","checkout.reserved","checkout.waiting","cluster","end","history","order","order.cancelled","order.placed","order.refunded","orders","pool.drawn","products","restored","start","ticket.admitted","ticket.replaced","ticket.undone","verdict"]);

export interface paths {
    "/products": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns one page of products, in the order of the catalog.
         * @description Without `view=full`, the list omits the products that are not `listed`.
         */
        get: operations["listProducts"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/products/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @example Tux */
                name: components["schemas"]["Name"];
            };
            cookie?: never;
        };
        /** Returns the current state of a product. */
        get: operations["getProduct"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/pools": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns one page of pools, in the order of the catalog. */
        get: operations["listPools"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/pools/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @example Hall */
                name: components["schemas"]["Name"];
            };
            cookie?: never;
        };
        /** Returns the current state of a pool. */
        get: operations["getPool"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/pools/{name}/call-off": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @example Hall */
                name: components["schemas"]["Name"];
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Closes a pool, releases its reservations, and refunds its orders.
         * @description A request works for a few seconds. Repeat it until the answer has `done`, also for a dry
         *     run. It needs no key: each order is refunded once, whoever asks. The store keeps the first
         *     choice for each product. A product without a choice gets status 400, except in a dry run.
         *     Needs the role `operate`.
         */
        post: operations["callOffPool"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/setup-risks": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns the stored set-ups that the store would refuse today, at most 100.
         * @description An earlier release has accepted them, or a seller has with `allow_oversell`.
         */
        get: operations["listSetupRisks"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/product-changes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns one page of the record of all changes, oldest change first.
         * @description It also has the changes of pools, and the automatic restocks.
         */
        get: operations["listProductChanges"];
        put?: never;
        /**
         * Changes products and pools.
         * @description The store makes either all changes of a request or none. With an `Idempotency-Key`, a repeated
         *     request has no further effect. A request needs the key if it has `restock` or `adjust`, or
         *     both adds and retires. A change can use a pool that an earlier change of the same request adds.
         */
        post: operations["changeProducts"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/orders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns one page of orders, sorted by number.
         * @description Orders never change, and their numbers have no gaps. To read all orders, begin without
         *     parameters and follow the links with the relation `next`.
         *     Orders cannot be searched by `customer` or `reference`; `GET /checkouts` can.
         */
        get: operations["listOrders"];
        put?: never;
        /**
         * Buys a product.
         * @description Send an `Idempotency-Key` with each purchase. Then it is safe to repeat the request at any
         *     front end until the outcome is known, and the purchase happens at most once.
         */
        post: operations["buy"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/orders/{number}": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @example 0 */
                number: components["parameters"]["OrderNumber"];
            };
            cookie?: never;
        };
        /** Returns an order. */
        get: operations["getOrder"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/orders/{number}/origin": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @example 0 */
                number: components["parameters"]["OrderNumber"];
            };
            cookie?: never;
        };
        /** Returns which replica placed an order, and where the order is in the Raft log. */
        get: operations["getOrderOrigin"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/orders/{number}/cancellations": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @example 0 */
                number: components["parameters"]["OrderNumber"];
            };
            cookie?: never;
        };
        /**
         * Returns one page of the cancellations of an order, oldest first.
         * @description Cancellations remain when their order is archived. Needs the role `sell`.
         */
        get: operations["listCancellations"];
        put?: never;
        /**
         * Takes back some units of an order, or gives money back.
         * @description The order itself does not change. Without `pay_back` and `paid_by`, the shop pays
         *     back what it took, and what staff took is `owed`. The reason of a refusal is the first of
         *     `already_refunded`, `too_many`, `cancelled`, `already_admitted` and `too_much` that applies.
         *     Needs an `Idempotency-Key`, and the role `sell`.
         */
        post: operations["cancelOrder"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/orders/{number}/payouts": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @example 0 */
                number: components["parameters"]["OrderNumber"];
            };
            cookie?: never;
        };
        /**
         * Returns what an order is owed, and its payouts.
         * @description It also works for an archived order. Needs the role `sell`.
         */
        get: operations["getPayouts"];
        put?: never;
        /**
         * Records that staff have paid all that an order is owed.
         * @description If nothing is owed, the reason of the refusal is `already_refunded`. It also works for an
         *     archived order. Needs an `Idempotency-Key`, and the role `sell`.
         */
        post: operations["payOutOrder"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/cancelled-units": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns how many units of some orders are cancelled.
         * @description Unlike the list of cancellations, this needs only the role `read`.
         */
        get: operations["listCancelledUnits"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/checkouts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns one page of checkouts, oldest first.
         * @description Give at least one of `customer`, `reference`, `state=reserved` and `state=waiting`.
         *     Needs the role `sell`.
         */
        get: operations["listCheckouts"];
        put?: never;
        /**
         * Reserves the units of all lines, or of none.
         * @description The reason of a refusal is `out_of_stock`, `limit_exceeded`, `price_changed`, `not_open`,
         *     `closed`, `others_waiting`, `already_waiting` or `queue_full`. The products of all lines can
         *     use at most 250 pools. A basket with `wait` has at most 250 lines. Needs the role `buy`.
         */
        post: operations["createCheckout"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/checkouts/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: components["parameters"]["CheckoutId"];
            };
            cookie?: never;
        };
        /**
         * Returns the current state of a checkout.
         * @description Nobody has seen a newer state before this request began. Needs the role `buy`.
         */
        get: operations["getCheckout"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/checkouts/{id}/confirm": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: components["parameters"]["CheckoutId"];
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Places one order for each line, with consecutive numbers.
         * @description A repeat gets the same orders, and needs no key. The reason of a refusal is `released`,
         *     `expired` or `waiting`. The first two are final, so the shop can refund the payment. Needs
         *     the role `buy`.
         */
        post: operations["confirmCheckout"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/checkouts/{id}/release": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: components["parameters"]["CheckoutId"];
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Returns the reserved units to the stock, or gives up the position in a queue.
         * @description A repeat has no further effect, and needs no key. The reason of a refusal is `confirmed` or
         *     `expired`. After the refusal `expired`, no confirm can succeed. Needs the role `buy`.
         */
        post: operations["releaseCheckout"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/checkouts/{id}/extend": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: components["parameters"]["CheckoutId"];
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Moves the deadline of a reserved checkout.
         * @description A reservation never gets shorter, and lasts at most 24 hours in all. A checkout can be
         *     extended 2,000 times; a request without effect counts, a repeated key does not. The reason
         *     of a refusal is `confirmed`, `released`, `expired`, `waiting` or `too_many`. Needs the role
         *     `buy`.
         */
        post: operations["extendCheckout"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/checkouts/{id}/tickets": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: components["parameters"]["CheckoutId"];
            };
            cookie?: never;
        };
        /**
         * Returns one page of the tickets of a checkout, in the order of its lines and units.
         * @description The list is empty unless the checkout is confirmed. Needs the role `buy`.
         */
        get: operations["listCheckoutTickets"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/orders/{number}/exchanges": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @example 0 */
                number: components["parameters"]["OrderNumber"];
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Exchanges tickets of an order for others, in one step.
         * @description The old tickets are cancelled at their value, and a new checkout is confirmed. Only what the
         *     new lines need beyond the old tickets must be free. The refusals are those of cancellations
         *     and checkouts, and change nothing. Needs an `Idempotency-Key`, and the role `sell`.
         */
        post: operations["exchangeTickets"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/orders/{number}/tickets": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @example 0 */
                number: components["parameters"]["OrderNumber"];
            };
            cookie?: never;
        };
        /**
         * Returns one page of the tickets of an order.
         * @description The reason of a refusal is `wrong_order`. Needs the role `sell`.
         */
        get: operations["listOrderTickets"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/orders/{number}/tickets/{unit}/replace": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @example 0 */
                number: components["parameters"]["OrderNumber"];
                /** @example 1 */
                unit: components["schemas"]["Unit"];
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Gives a ticket a new code.
         * @description The old code no longer gets in, and the admissions stay. The reason of a refusal is
         *     `cancelled` or `too_many`. Needs an `Idempotency-Key`, and the role `sell`.
         */
        post: operations["replaceTicket"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/tickets/{code}": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                code: components["schemas"]["TypedCode"];
            };
            cookie?: never;
        };
        /**
         * Returns a ticket without using it.
         * @description The reason of a refusal is `replaced`. Needs the role `door`.
         */
        get: operations["getTicket"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/admissions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns how many tickets and seats are admitted at a door now.
         * @description An unknown name has no admissions. Needs the role `door`.
         */
        get: operations["countAdmissions"];
        put?: never;
        /**
         * Admits the holder of a code at a door, or undoes that.
         * @description Of any number of requests with different keys, exactly one admits a ticket at a door. The
         *     reason of a refusal is the first of `replaced`, `cancelled`, `wrong_place`,
         *     `already_admitted` and `too_many` that applies. That of an undo is `replaced` or
         *     `not_admitted`. Needs the role `door`.
         */
        post: operations["admit"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/events": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns one page of the feed.
         * @description The feed has no gaps and no repeats. Needs the role `sell`.
         */
        get: operations["listEvents"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/reports/sales": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns the ordered and the cancelled units with their money.
         * @description Units and money count on the day on which they happened. So a cancellation counts with its
         *     amount on its own day, also if its order is before `from` or archived. The report shows the
         *     store at one time, and has everything that was acknowledged before the request.
         *
         *     The first request for a range and a zone counts all orders, and a repetition at the same front
         *     end only the new ones. After status 503, a repetition continues the work. A report with more
         *     than 200,000 rows gets status 400 with `last_day`. Needs the role `sell`.
         */
        get: operations["getSalesReport"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/reports/takings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns the money of one day by how it was paid.
         * @description The rows add up to that day of `/reports/sales`. Needs the role `sell`.
         */
        get: operations["getTakings"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/reports/bookings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns each sale, refund and payout of some days, oldest first.
         * @description They add up to `/reports/sales` and `/reports/takings`. Follow `Link` until there is none, also
         *     after an empty page. All pages show the store as it was at the time of the first one. Needs the
         *     role `sell`.
         */
        get: operations["listBookings"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/reports/days": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns the sums of all products for each day.
         * @description Counts as `/reports/sales` does, and shares its reading of the orders with the report by
         *     product of the same range and zone. Needs the role `sell`.
         */
        get: operations["getSalesByDay"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/cluster": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns the state of all nodes, as the nodes themselves report it. */
        get: operations["getCluster"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/status": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns the state of the node that answers. Every node has this path.
         * @description In the full view, a busy front end has `details.busy.waiting`, the sales that wait.
         */
        get: operations["getStatus"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/streams": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Sends what a page shows, for as long as the client reads. */
        get: operations["streamForPage"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/reports/orders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns the full orders of a product or a pool, or those that are owed money, sorted by number.
         * @description Each request looks through the orders for a short time only. So follow `Link` until there is
         *     none, also after an empty page. An unknown name has no orders. Needs the role `sell`.
         */
        get: operations["findOrders"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/reports/minutes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns the units that were ordered in each minute, and their price, before cancellations.
         * @description Begin with `since_ms`, and then send the `after` of each answer. Each order counts in one
         *     answer, so add up the answers: several can have the same minute. Needs the role `sell`.
         */
        get: operations["getSalesByMinute"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/seller": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns the currency and the time zone in which the seller shows money and times. */
        get: operations["getSeller"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/access": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns who the client is, and what it may do. */
        get: operations["getAccess"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/restores": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns the restores of the store, oldest first.
         * @description A loss that an operator has accepted counts as a restore.
         */
        get: operations["listRestores"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/lost-periods": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Returns for each restore the time whose sales, refunds and admissions may be lost, oldest first.
         * @description Needs the role `door`.
         */
        get: operations["listLostPeriods"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/streams/orders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Sends each new order exactly once, for as long as the client reads.
         * @description A client that resumes at or after the `first_order` of a `Restore` first gets it as the event
         *     `restored`. The event `start` has the time of the last restore in `restored_ms`.
         */
        get: operations["streamOrders"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/streams/events": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Sends the feed, for as long as the client reads.
         * @description The data of each server-sent event is a `FeedEvent`, whose `id` and `type` are also the id
         *     and the name of the event. Needs the role `sell`.
         */
        get: operations["streamEvents"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/streams/products": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Sends the state of the products whenever it changes, for as long as the client reads. */
        get: operations["streamProducts"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/streams/cluster": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Sends the state of the nodes and what happens to them, for as long as the client reads. */
        get: operations["streamCluster"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/openapi": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Returns this document, in JSON if `Accept` names JSON, and otherwise in YAML. */
        get: operations["getDescription"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
}
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        /** @description Orders from `first_order` on that a client has read before this time are lost. */
        Restore: {
            first_order: components["schemas"]["OrderNumber"];
            /**
             * Format: int64
             * @description When the restored store began to run.
             */
            time_ms: number;
        };
        /**
         * @description The name of a product or pool, which share one set of names. Names are compared in the
         *     normalization form C of Unicode.
         */
        Name: string;
        Price: Money;
        /**
         * @description `add` adds a product, or sells a retired product again with only the new `quantity` on hand.
         *     `restock` adds units to the stock.
         *     `retire` ends the sale of a product. `set` changes the settings that it has.
         *     `adjust` corrects the stock by a difference, and `count` sets it; neither takes reserved or
         *     sold units. `add-pool` adds a pool, and all actions but `add` and `price` change one.
         * @enum {string}
         */
        Action: "add" | "price" | "restock" | "retire" | "set" | "adjust" | "count" | "add-pool";
        ProductChange: {
            action: components["schemas"]["Action"];
            name: components["schemas"]["Name"];
            /** @description The new price. Required for `add` and `price`, and not allowed otherwise. */
            price?: components["schemas"]["Price"];
            /**
             * Format: int64
             * @description The additional units for `restock` and `adjust`, or the own units on hand after `add`,
             *     `add-pool` and `count`. Required for these actions, and not allowed otherwise. Only
             *     `adjust` takes a number below 0. One change moves at most 1000000000 units. For an
             *     unlimited stock, give `add`, `add-pool` or `count` the number 1000000000000, or the text
             *     `unlimited` instead. The store shows that number less the units that are taken.
             */
            quantity?: number;
            /**
             * @description Only for `add` and `set` of a product. Without it, `add` sets `never`. A product that
             *     uses a pool cannot have `auto`.
             */
            restock?: components["schemas"]["Restock"];
            /** @description Only for `add`, `add-pool` and `set`. */
            limit?: components["schemas"]["Limit"];
            /** @description Only for `add` and `set` of a product. An empty list removes all pools. */
            uses?: components["schemas"]["Uses"];
            /**
             * @description Only for `add`, `add-pool` and `set`. With true, you accept the risk of this product or
             *     pool for which the request has got the reason `would_oversell`.
             */
            allow_oversell?: boolean;
            /** @description Only for `add`, `add-pool` and `set`. */
            opens_at?: components["schemas"]["NewSaleTime"];
            /** @description Only for `add`, `add-pool` and `set`. It must be after the opening. */
            closes_at?: components["schemas"]["NewSaleTime"];
            /** @description Only for `add-pool` and `set` of a pool. */
            queue?: components["schemas"]["Queue"];
            /** @description Only for `add-pool` and `set` of a pool. */
            pace?: components["schemas"]["Pace"];
            /** @description Only for `add`, `add-pool` and `set`. An empty text removes it. */
            title?: components["schemas"]["Title"];
            /** @description Only for `add`, `add-pool` and `set`. An empty text removes it. */
            group?: components["schemas"]["Group"];
            /** @description Only for `add` and `set` of a product. */
            listed?: components["schemas"]["Listed"];
            /**
             * @description Only for `add-pool` and `set` of a pool, which it makes an evening. Without `closes_at`, a
             *     new or moved evening closes 24 hours after its beginning.
             */
            starts_at?: components["schemas"]["NewSaleTime"];
            /** @description Only for `add-pool` and `set` of a pool that is no evening. An empty text removes it. */
            part_of?: components["schemas"]["PartOf"];
            /** @description Only for `add-pool` and `set` of a pool. */
            door?: components["schemas"]["Door"];
            /**
             * Format: int64
             * @description The `own_version` that was counted. Only for `count`, which needs it unless the change before it adds the same name.
             */
            if_version?: number;
            /** @description Only for `adjust` and `count`. */
            reason?: components["schemas"]["Note"];
        };
        /**
         * @description Whether a product that is sold out refills itself.
         * @enum {string}
         */
        Restock: "auto" | "never";
        /**
         * @description The most units that one customer may have reserved or bought, less the cancelled ones. 0
         *     means no limit.
         */
        Limit: number;
        /**
         * @description The units of each pool that one unit of the product takes. No pool occurs twice, and at most
         *     one has a queue.
         */
        Uses: {
            name: components["schemas"]["Name"];
            quantity: components["schemas"]["Quantity"];
        }[];
        /**
         * Format: int64
         * @description The product's own stock, without its pools.
         */
        OwnQuantity: number;
        /**
         * Format: int64
         * @description The version of the own stock, for `if_version`.
         */
        OwnVersion: number;
        /** @description An RFC 3339 time with an offset, or `none`, which removes the time. */
        NewSaleTime: string;
        /**
         * Format: date-time
         * @description A time in UTC. Absent if none is set.
         */
        SaleTime: string;
        /**
         * @description A sale is open from its opening up to, but not including, its close. A product is open while
         *     it and all its pools are.
         * @enum {string}
         */
        SaleState: "upcoming" | "open" | "closed";
        /** @description Whether checkouts can wait for the pool. */
        Queue: boolean;
        /** @description The most turns in a minute, evenly spread. 0 means no limit. */
        Pace: number;
        /** @description Its `reserved`, `sold` and `waiting` can lag by 2 seconds. */
        Pool: {
            name: components["schemas"]["Name"];
            /**
             * Format: int64
             * @description The free units.
             */
            quantity: number;
            /**
             * Format: int64
             * @description The units that requests have taken, and that do not count as reserved or sold yet. Absent if there are none.
             */
            held?: number;
            /**
             * Format: int64
             * @description The units in reserved checkouts.
             */
            reserved: number;
            /**
             * Format: int64
             * @description The units that were ordered and not returned.
             */
            sold: number;
            limit: components["schemas"]["Limit"];
            opens_at?: components["schemas"]["SaleTime"];
            closes_at?: components["schemas"]["SaleTime"];
            state: components["schemas"]["SaleState"];
            queue: components["schemas"]["Queue"];
            pace: components["schemas"]["Pace"];
            /**
             * Format: int64
             * @description The checkouts in the queue.
             */
            waiting: number;
            /** Format: int64 */
            version: number;
            title?: components["schemas"]["Title"];
            group?: components["schemas"]["Group"];
            starts_at?: components["schemas"]["SaleTime"];
            part_of?: components["schemas"]["PartOf"];
            door?: components["schemas"]["Door"];
            /** @description True if the pool is no evening and the seller has given it a door, so that it also admits tickets that have an evening. Otherwise absent. */
            door_for_all?: boolean;
            /**
             * @description Absent unless the pool is called off.
             * @enum {string}
             */
            called_off?: "running" | "done";
        };
        /**
         * @description The sums cover the whole call-off, whoever has asked for it. A dry run adds what would still
         *     happen. They are complete once `done` is true.
         */
        CallOff: {
            pool: components["schemas"]["Name"];
            /**
             * Format: int64
             * @description Names this call-off. Absent until it has begun.
             */
            number?: number;
            dry_run: boolean;
            /** @description False if the request must be repeated. */
            done: boolean;
            /**
             * Format: int64
             * @description The orders with a refund.
             */
            orders: number;
            amount: components["schemas"]["Amount"];
            /** @description The part of `amount` that staff pay back with payouts. A payout does not lower it. */
            owed: components["schemas"]["Amount"];
            /** @description The part of `amount` that nobody has paid, and nobody pays back. Absent if it is 0. */
            free?: components["schemas"]["Amount"];
            /** @description The part of `amount` that staff took. It includes `owed`. */
            by_hand: components["schemas"]["Amount"];
            /**
             * Format: int64
             * @description The released reservations. In a dry run, only those that would be released.
             */
            released: number;
            /**
             * Format: int64
             * @description The checkouts that waited in the pool's queue.
             */
            waiting: number;
            /**
             * Format: int64
             * @description The units for which the call-off still waits, because they may become orders.
             */
            held: number;
            /** @description The products that use the pool, and those whose orders took units of it. */
            products: {
                name: components["schemas"]["Name"];
                title?: components["schemas"]["Title"];
                other_pools: components["schemas"]["Name"][];
                /**
                 * @description Absent if nobody has chosen. The `amount` then lacks the open orders.
                 * @enum {string}
                 */
                choice?: "cancel" | "refund" | "fair_share";
                /** @description The money for each ticket, if the choice is `refund`. */
                each?: components["schemas"]["Price"];
                /** Format: int64 */
                orders: number;
                /** Format: int64 */
                tickets: number;
                amount: components["schemas"]["Amount"];
                /**
                 * Format: int64
                 * @description The part of `orders` that has its refund already.
                 */
                refunded_orders: number;
                /** Format: int64 */
                refunded_tickets: number;
                refunded_amount: components["schemas"]["Amount"];
            }[];
            /** @description Sentences for the seller. */
            warnings: string[];
        };
        Payout: {
            order_number: components["schemas"]["OrderNumber"];
            amount: components["schemas"]["Amount"];
            paid_by: string;
            time: components["schemas"]["LeaderTime"];
            by?: components["schemas"]["By"];
        };
        Payouts: {
            order_number: components["schemas"]["OrderNumber"];
            /** @description What staff have yet to pay back. */
            owed: components["schemas"]["Amount"];
            /** @description Oldest first. */
            payouts: components["schemas"]["Payout"][];
            /** @description That of the order, also if it is archived. */
            proof?: components["schemas"]["Proof"];
        };
        /** @description What people read in place of the name. */
        Title: string;
        /** @description The show or the line of goods. */
        Group: string;
        /** @description Whether a shop should offer the product. The store sells it in both cases. */
        Listed: boolean;
        /** @description The evening of which the pool is a share. */
        PartOf: string;
        /** @description Whether people are admitted at the pool. By default, a share and an unlimited pool have no door, and any other pool that is no evening admits only tickets without an evening. */
        Door: boolean;
        /**
         * @description Whether the product can be bought: the first of these values that applies. It can lag by 2
         *     seconds. With `all_reserved`, nothing is free, but the end of reservations could change that.
         * @enum {string}
         */
        Availability: "called_off" | "closed" | "upcoming" | "on_sale" | "all_reserved" | "sold_out";
        /** @description The currency is missing if its setting is empty. */
        Seller: {
            /** @description A code of ISO 4217. */
            currency?: string;
            /** @description The name of an IANA time zone. */
            zone?: string;
        };
        /** @description A text for people. */
        Note: string;
        Quantity: number;
        /**
         * Format: int64
         * @description The orders of a store have the numbers 0, 1, 2 and so on, without a gap.
         */
        OrderNumber: number;
        RequestId: string;
        /** @description Only the full view has the optional fields. Its `reserved` and `sold` can lag by 2 seconds. */
        Product: {
            name: components["schemas"]["Name"];
            price: components["schemas"]["Price"];
            /**
             * Format: int64
             * @description The units that are left: the least of the own stock and of what the pools allow, whatever
             *     sale times and queues say. It includes neither the units that checkouts have reserved nor
             *     those that the store holds for undecided requests.
             */
            quantity: number;
            /**
             * Format: int64
             * @description The units in reserved checkouts.
             */
            reserved?: number;
            /**
             * Format: int64
             * @description The units that were ordered and not returned.
             */
            sold?: number;
            restock?: components["schemas"]["Restock"];
            limit?: components["schemas"]["Limit"];
            /**
             * Format: int64
             * @description The number in the `ETag` of the plain view.
             */
            version?: number;
            own_quantity?: components["schemas"]["OwnQuantity"];
            own_version?: components["schemas"]["OwnVersion"];
            uses?: components["schemas"]["Uses"];
            opens_at?: components["schemas"]["SaleTime"];
            closes_at?: components["schemas"]["SaleTime"];
            state?: components["schemas"]["SaleState"];
            title?: components["schemas"]["Title"];
            group?: components["schemas"]["Group"];
            listed?: components["schemas"]["Listed"];
            availability?: components["schemas"]["Availability"];
        };
        /**
         * @description Only the full view has the optional fields. It has `checkout`, `customer` and `reference` if
         *     they exist and the client has the role `sell`. Only `/reports/orders` has `paid_by`,
         *     `exchange_of` and `refunded`.
         */
        Order: {
            number: components["schemas"]["OrderNumber"];
            name: components["schemas"]["Name"];
            quantity: components["schemas"]["Quantity"];
            unit_price?: components["schemas"]["Price"];
            /** Format: date-time */
            placed_at?: string;
            checkout?: components["schemas"]["CheckoutId"];
            customer?: components["schemas"]["Customer"];
            reference?: components["schemas"]["Reference"];
            /**
             * Format: int64
             * @description The units that are cancelled by now. Events and streams lack this field, and so do the
             *     answers of older nodes during an upgrade, and a single order while there is no leader.
             */
            cancelled?: number;
            proof?: components["schemas"]["Proof"];
            paid_by?: components["schemas"]["PaidBy"];
            /** @description The order that was exchanged for this one. */
            exchange_of?: components["schemas"]["OrderNumber"];
            /** @description The sum of all its refunds so far. */
            refunded?: Money;
        };
        /**
         * @description Tells an order from another one that gets its number after a restore. It never changes, and
         *     is no secret. Keep it with the number, and send it as `Order-Proof`.
         */
        Proof: string;
        /** Format: date */
        Day: string;
        /** @description Only a report by day has `day`. Money is exact, with two decimal places. */
        SalesRow: {
            day?: components["schemas"]["Day"];
            name: components["schemas"]["Name"];
            /**
             * Format: int64
             * @description The ordered units, also those cancelled later.
             */
            sold: number;
            /**
             * Format: int64
             * @description The cancelled units, restocked or not.
             */
            cancelled: number;
            /** @description The price of the ordered units. */
            revenue: Money;
            /** @description The amounts of the cancellations, whether the shop pays them back or not. */
            refunded: Money;
            /** @description The revenue less the refunds. It can be negative. */
            net: Money;
        };
        /** @description The sums of one day's rows in the report of sales. */
        DaySum: {
            day: components["schemas"]["Day"];
            /**
             * Format: int64
             * @description The ordered units, also those cancelled later.
             */
            sold: number;
            /**
             * Format: int64
             * @description The cancelled units, restocked or not.
             */
            cancelled: number;
            /** @description The price of the ordered units. */
            revenue: Money;
            /** @description The amounts of the cancellations, whether the shop pays them back or not. */
            refunded: Money;
            /** @description The revenue less the refunds. It can be negative. */
            net: Money;
        };
        /** @description A random text. Whoever knows it can use the checkout. */
        CheckoutId: string;
        /** @enum {string} */
        CheckoutState: "reserved" | "confirmed" | "released" | "expired" | "waiting";
        /** @description The shop's name for the buyer. Required where a product or pool has a limit. */
        Customer: string;
        /** @description The shop's name for a checkout, such as the number of a cart. */
        Reference: string;
        /** @description The seconds from now, or from the turn in a queue, for which the units stay reserved. */
        Lifetime: number;
        /** @description The exact price of all lines. */
        Total: Money;
        /**
         * Format: int64
         * @description The units of the order that are not cancelled.
         */
        Remaining: number;
        /** @description How the seller's own staff moved the money, such as `cash` or `card`. Without it, the shop did. */
        PaidBy: string;
        /**
         * @description The part of the buyer's money that staff return by card. It becomes a further record under
         *     `card`, and the answer's `amount` lacks it. It needs `paid_by`, and must leave a rest for that label.
         */
        ByCard: Money;
        /** @description The row without `paid_by` has all that the shop has moved. */
        Takings: {
            paid_by?: components["schemas"]["PaidBy"];
            /** @description The price of the ordered units. */
            revenue: Money;
            /** @description The amounts of the cancellations and payouts. Under `owed`, a payout counts as negative. */
            refunded: Money;
            /** @description The revenue less the refunds. It can be negative. */
            net: Money;
        };
        /** @description One movement of money. A payout has two, which move its amount from `owed` to its label. */
        Booking: {
            day: components["schemas"]["Day"];
            /** Format: date-time */
            time: string;
            /** @enum {string} */
            kind: "sale" | "refund" | "payout";
            order: components["schemas"]["OrderNumber"];
            name: components["schemas"]["Name"];
            /**
             * Format: int64
             * @description The ordered units, also those cancelled later.
             */
            sold: number;
            /**
             * Format: int64
             * @description The cancelled units, restocked or not.
             */
            cancelled: number;
            /** @description The price of the ordered units. */
            revenue: Money;
            /** @description The amount of a refund or a payout. */
            refunded: Money;
            /** @description The revenue less the refunds. It can be negative. */
            net: Money;
            /** @description The label in the takings, or null for the shop. */
            paid_by: string | null;
            /**
             * Format: int64
             * @description The old order, in both parts of an exchange.
             */
            exchange_of: number | null;
            /** @description The pool whose call-off has made a refund. */
            called_off: string | null;
        };
        /** @description The new total less the value of the old tickets. The caller collects it, or returns it if it is negative. */
        Difference: Money;
        Exchange: {
            cancellation: components["schemas"]["Cancellation"];
            checkout: components["schemas"]["Checkout"];
            difference: components["schemas"]["Difference"];
        };
        Checkout: {
            id: components["schemas"]["CheckoutId"];
            state: components["schemas"]["CheckoutState"];
            customer?: components["schemas"]["Customer"];
            reference?: components["schemas"]["Reference"];
            paid_by?: components["schemas"]["PaidBy"];
            /** @description The order whose tickets were exchanged for this checkout. */
            exchange_of?: components["schemas"]["OrderNumber"];
            /**
             * Format: int64
             * @description The whole seconds that remain. Present while the checkout is reserved.
             */
            expires_in?: number;
            /**
             * Format: int64
             * @description At most this many checkouts wait before this one. Present while the checkout waits and
             *     has a position in the queue. It never grows.
             */
            ahead?: number;
            total: components["schemas"]["Total"];
            /** @description One line for each product, in the order of their first mention. */
            lines: {
                name: components["schemas"]["Name"];
                quantity: components["schemas"]["Quantity"];
                unit_price: components["schemas"]["Price"];
                /** @description Present if the checkout is confirmed. */
                order_number?: components["schemas"]["OrderNumber"];
                /** @description Comes with `order_number`. */
                proof?: components["schemas"]["Proof"];
            }[];
        };
        /** @description The fields `name`, `unit_price`, `checkout`, `customer` and `proof` describe the order. */
        Cancellation: {
            order_number: components["schemas"]["OrderNumber"];
            /** @description It is 0 if only money was given back. */
            quantity: number;
            restock: boolean;
            reason: string | null;
            remaining: components["schemas"]["Remaining"];
            name: components["schemas"]["Name"];
            unit_price: components["schemas"]["Price"];
            /** @description Only in the feed. */
            checkout?: components["schemas"]["CheckoutId"];
            customer?: components["schemas"]["Customer"];
            proof?: components["schemas"]["Proof"];
            /** @description The pool whose call-off has made this refund. */
            called_off?: components["schemas"]["Name"];
            /**
             * Format: int64
             * @description Counts the cancellations of the order.
             */
            number: number;
            /** @description The cancelled tickets. Absent if there are more than 1,000. */
            units?: components["schemas"]["Units"];
            if_unused: boolean;
            amount: components["schemas"]["Amount"];
            pay_back: components["schemas"]["PayBack"];
            once?: components["schemas"]["Once"];
            paid_by?: components["schemas"]["PaidBy"];
            /**
             * Format: int64
             * @description The `number` of the cancellation of which this is a further part, with another payer.
             */
            part_of?: number;
            /** @description Only if `pay_back` is false. The label of its row in the takings, or an empty text for the shop. */
            counts_under?: string;
            /** @description Only in the answer to a refund that the store has divided. What staff owe for all its parts; absent if it is 0. */
            owed?: components["schemas"]["Amount"];
            /** @description The checkout for which the tickets were exchanged. */
            exchanged_for?: components["schemas"]["CheckoutId"];
            time: components["schemas"]["LeaderTime"];
            by?: components["schemas"]["By"];
        };
        /** @description Money that the buyer gets back. */
        Amount: Money;
        /** @description False if the money is settled in another way, such as cash, so that the shop pays nothing. */
        PayBack: boolean;
        /** @description A label that only one cancellation of an order can have, whichever client sends it. */
        Once: string;
        /** @description The number of a ticket in its order. */
        Unit: number;
        Units: components["schemas"]["Unit"][];
        /**
         * @description The code of a ticket. Letter case, hyphens, spaces, and `O`, `I` or `L` for a digit do not
         *     matter. A text that is no code gets status 404.
         */
        TypedCode: string;
        /** @description A door. It is a pool from which a ticket took units, or the ticket's product if it took none. */
        Place: string;
        /**
         * Format: int64
         * @description The seats that the ticket took of the door's pool, or 1 if the door is its product.
         */
        Places: number;
        /**
         * Format: date-time
         * @description By the wall clock of the leader, in UTC.
         */
        LeaderTime: string;
        /** @description The name of the client's token or certificate, if it had one. */
        By: string;
        /** @description One unit of an order. Only the answer to an admission or an undo has `places`. */
        Ticket: {
            /** @description Whoever knows it can get in. The answer to a code never shows another one. */
            code: string;
            order_number: components["schemas"]["OrderNumber"];
            unit: components["schemas"]["Unit"];
            name: components["schemas"]["Name"];
            /** @description Only in a list. Its price less its part of the order's refunds, or 0 once it is cancelled. */
            value?: components["schemas"]["Amount"];
            /** @description Only in a list. The part of `value` that the shop has taken, also through exchanges. */
            shop_took?: components["schemas"]["Amount"];
            /** @description Only in a list. The part of `value` that staff have taken. Nobody has paid the rest. */
            staff_took?: components["schemas"]["Amount"];
            /** @description Only in a list. The label of its checkout. */
            paid_by?: components["schemas"]["PaidBy"];
            /**
             * @description A ticket stays `valid` when it is admitted.
             * @enum {string}
             */
            state: "valid" | "cancelled";
            /** @description Those that are not undone, oldest first. */
            admissions: {
                at: components["schemas"]["Place"];
                time: components["schemas"]["LeaderTime"];
                by?: components["schemas"]["By"];
            }[];
            places?: components["schemas"]["Places"];
        };
        /**
         * @description A ticket in the list of an order, with the fields of `Ticket`. It has no `code` if the request
         *     has no proof, and a lost order may have had the same number.
         */
        OrderTicket: {
            /** @description Whoever knows it can get in. The answer to a code never shows another one. */
            code?: string;
            order_number: components["schemas"]["OrderNumber"];
            unit: components["schemas"]["Unit"];
            name: components["schemas"]["Name"];
            /** @description Only in a list. Its price less its part of the order's refunds, or 0 once it is cancelled. */
            value?: components["schemas"]["Amount"];
            /** @description Only in a list. The part of `value` that the shop has taken, also through exchanges. */
            shop_took?: components["schemas"]["Amount"];
            /** @description Only in a list. The part of `value` that staff have taken. Nobody has paid the rest. */
            staff_took?: components["schemas"]["Amount"];
            /** @description Only in a list. The label of its checkout. */
            paid_by?: components["schemas"]["PaidBy"];
            /**
             * @description A ticket stays `valid` when it is admitted.
             * @enum {string}
             */
            state: "valid" | "cancelled";
            /** @description Those that are not undone, oldest first. */
            admissions: {
                at: components["schemas"]["Place"];
                time: components["schemas"]["LeaderTime"];
                by?: components["schemas"]["By"];
            }[];
            places?: components["schemas"]["Places"];
        };
        AdmissionCount: {
            at: components["schemas"]["Place"];
            /** Format: int64 */
            tickets: number;
            /**
             * Format: int64
             * @description The seats that these tickets took of the pool.
             */
            places: number;
        };
        /** @description An opaque text for `after` and `Last-Event-ID`. */
        FeedEventId: string;
        FeedEvent: components["schemas"]["CheckoutChanged"] | components["schemas"]["OrderPlaced"] | components["schemas"]["OrderCancelled"] | components["schemas"]["PoolDrawn"] | components["schemas"]["OrderRefunded"] | components["schemas"]["TicketChanged"];
        /** @description The data are the checkout after the change. */
        CheckoutChanged: {
            id: components["schemas"]["FeedEventId"];
            time: components["schemas"]["LeaderTime"];
            /** @enum {string} */
            type: "checkout.reserved" | "checkout.extended" | "checkout.confirmed" | "checkout.released" | "checkout.expired" | "checkout.waiting";
            data: components["schemas"]["Checkout"];
        };
        /** @description The data are the full view of the order. */
        OrderPlaced: {
            id: components["schemas"]["FeedEventId"];
            time: components["schemas"]["LeaderTime"];
            /** @enum {string} */
            type: "order.placed";
            data: components["schemas"]["Order"];
        };
        /** @description The data are the cancellation. */
        OrderCancelled: {
            id: components["schemas"]["FeedEventId"];
            time: components["schemas"]["LeaderTime"];
            /** @enum {string} */
            type: "order.cancelled";
            data: components["schemas"]["Cancellation"];
        };
        /**
         * @description A draw has ordered the checkouts that came before the opening by the SHA-256 of the text
         *     `SEED:ID`, ascending.
         */
        PoolDrawn: {
            id: components["schemas"]["FeedEventId"];
            time: components["schemas"]["LeaderTime"];
            /** @enum {string} */
            type: "pool.drawn";
            /** Draw */
            data: {
                name: components["schemas"]["Name"];
                seed: string;
                /**
                 * Format: int64
                 * @description The checkouts in the draw.
                 */
                entries: number;
            };
        };
        /** @description A cancellation of 0 units has given money back. */
        OrderRefunded: {
            id: components["schemas"]["FeedEventId"];
            time: components["schemas"]["LeaderTime"];
            /** @enum {string} */
            type: "order.refunded";
            data: components["schemas"]["Cancellation"];
        };
        /** @description No event has a code, and a replacement has no `at` and no `places`. */
        TicketChanged: {
            id: components["schemas"]["FeedEventId"];
            time: components["schemas"]["LeaderTime"];
            /** @enum {string} */
            type: "ticket.admitted" | "ticket.undone" | "ticket.replaced";
            /** TicketChange */
            data: {
                order_number: components["schemas"]["OrderNumber"];
                unit: components["schemas"]["Unit"];
                at?: components["schemas"]["Place"];
                places?: components["schemas"]["Places"];
                by?: components["schemas"]["By"];
                /** @description That of the order. */
                proof?: components["schemas"]["Proof"];
            };
        };
        /**
         * @description A server-sent event, after its `data` were parsed as JSON. Clients must ignore events whose
         *     names they do not know.
         */
        StreamEvent: {
            id?: string;
            /** @enum {string} */
            event: "start";
            /** StreamStartData */
            data: {
                /** Format: int64 */
                after: number;
                /**
                 * Format: int64
                 * @description The `time_ms` of the last restore.
                 */
                restored_ms?: number;
            };
        } | {
            id?: string;
            /** @enum {string} */
            event: "restored";
            data: components["schemas"]["Restore"];
        } | {
            id?: string;
            /** @enum {string} */
            event: "order";
            data: components["schemas"]["Order"];
        } | {
            id?: string;
            /** @enum {string} */
            event: "products";
            /** StreamProductsData */
            data: {
                all: boolean;
                products: {
                    name: components["schemas"]["Name"];
                    price: components["schemas"]["Price"];
                    /** Format: int64 */
                    quantity: number;
                    /** Format: int64 */
                    version: number;
                }[];
            };
        } | {
            id?: string;
            /** @enum {string} */
            event: "orders";
            /** StreamOrdersData */
            data: {
                time_ms: components["schemas"]["Time"];
                /** Format: int64 */
                count: number;
                latest: components["schemas"]["Order"][];
            };
        } | {
            id?: string;
            /** @enum {string} */
            event: "verdict";
            data: components["schemas"]["Verdict"];
        } | {
            id?: string;
            /** @enum {string} */
            event: "cluster";
            data: components["schemas"]["Cluster"];
        } | {
            id?: string;
            /** @enum {string} */
            event: "history";
            /** StreamHistoryData */
            data: {
                samples: {
                    time_ms: components["schemas"]["Time"];
                    /** Format: int64 */
                    orders: number;
                    /** PurchaseCounters */
                    purchases: {
                        /** Format: int64 */
                        count: number;
                        total_ms: number;
                    } | null;
                    checkouts?: components["schemas"]["CheckoutCounters"];
                }[];
            };
        } | {
            id?: string;
            /** @enum {string} */
            event: "changes";
            /** StreamChangesData */
            data: {
                all: boolean;
                changes: {
                    time_ms: components["schemas"]["Time"];
                    /** @enum {string} */
                    kind: "leader" | "no-leader" | "unreachable" | "starting" | "ready" | "restock";
                    node: string;
                    text: string;
                }[];
            };
        } | {
            id?: string;
            /** @enum {string} */
            event: "checkout.reserved" | "checkout.extended" | "checkout.confirmed" | "checkout.released" | "checkout.expired" | "checkout.waiting";
            data: components["schemas"]["CheckoutChanged"];
        } | {
            id?: string;
            /** @enum {string} */
            event: "order.placed";
            data: components["schemas"]["OrderPlaced"];
        } | {
            id?: string;
            /** @enum {string} */
            event: "order.cancelled";
            data: components["schemas"]["OrderCancelled"];
        } | {
            id?: string;
            /** @enum {string} */
            event: "pool.drawn";
            data: components["schemas"]["PoolDrawn"];
        } | {
            id?: string;
            /** @enum {string} */
            event: "order.refunded";
            data: components["schemas"]["OrderRefunded"];
        } | {
            id?: string;
            /** @enum {string} */
            event: "ticket.admitted" | "ticket.undone" | "ticket.replaced";
            data: components["schemas"]["TicketChanged"];
        } | {
            id?: string;
            /** @enum {string} */
            event: "alive";
            data: Record<string, never>;
        } | {
            id?: string;
            /** @enum {string} */
            event: "end";
            /** StreamEndData */
            data: {
                /** @enum {string} */
                code: "slow" | "archived" | "restored" | "stopping" | "unavailable";
                message: string;
            };
        };
        /**
         * @description Why the status is 409.
         *
         *     - `out_of_stock`: the `lines` of the error lack stock.
         *     - `limit_exceeded`: the customer would pass the limits of the `lines`.
         *     - `price_changed`: the `total` differs from `expected_total`.
         *     - `confirmed`, `released`, `expired`: the checkout has ended in this way.
         *     - `too_many`: the order has only `remaining` units left to cancel, the checkout has no
         *       extension left, or the `ticket` has had 2,000 admissions, undos and replacements.
         *     - `below_zero`: `adjust` would take more units than can be bought.
         *     - `version_changed`: the product no longer has the version in `if_version`.
         *     - `not_open`: the sale opens at `opens_at`.
         *     - `closed`: the sale has closed.
         *     - `others_waiting`: checkouts in a queue come first.
         *     - `already_waiting`: the customer already has a position in this queue.
         *     - `queue_full`: the store has no room for another waiting checkout.
         *     - `waiting`: the checkout has not had its turn yet.
         *     - `in_use`: a product on sale uses the pool that would be retired, or the call-off of the
         *       pool that would be opened is still running.
         *     - `replaced`: the `ticket` has a newer code.
         *     - `cancelled`: the `ticket`, or one of the `units` of a cancellation, is cancelled.
         *     - `wrong_place`: the `ticket` is not valid at this door.
         *     - `already_admitted`: the `ticket` is admitted at this door, or a cancellation with
         *       `if_unused` would take a ticket that was admitted.
         *     - `not_admitted`: the `ticket` has no admission at this door, or not the one that the undo names.
         *     - `too_much`: the order has only `remaining_amount` left to refund.
         *     - `already_refunded`: the order has a cancellation with this label in `once`, or a payout
         *       finds that nothing is owed.
         *     - `wrong_order`: the order with this `Order-Proof` does not have this number. A restore may
         *       have lost it.
         *     - `would_oversell`: the set-up could oversell or admit a ticket twice, and needs `allow_oversell`.
         * @enum {string}
         */
        RefusalReason: "out_of_stock" | "limit_exceeded" | "price_changed" | "confirmed" | "released" | "expired" | "too_many" | "below_zero" | "version_changed" | "not_open" | "closed" | "others_waiting" | "already_waiting" | "queue_full" | "waiting" | "in_use" | "replaced" | "cancelled" | "wrong_place" | "already_admitted" | "not_admitted" | "too_much" | "already_refunded" | "wrong_order" | "would_oversell";
        /**
         * @description With the reason `expired`, why a late payment could not take the units again.
         * @enum {string}
         */
        Cause: "out_of_stock" | "limit_exceeded" | "price_changed" | "not_open" | "closed" | "others_waiting" | "retired";
        /** @description Every product and pool of which more units are wanted than stock or a limit allow. */
        ShortLines: {
            name: components["schemas"]["Name"];
            /**
             * Format: int64
             * @description Above 1,000,000 only for a pool.
             */
            wanted: number;
            /** Format: int64 */
            available: number;
        }[];
        /** @description The body of an error response, unless `Accept` names `application/problem+json`. */
        Error: {
            /** ErrorDetails */
            error: {
                /** @description The HTTP status. */
                code: number;
                message: string;
                reason?: components["schemas"]["RefusalReason"];
                lines?: components["schemas"]["ShortLines"];
                total?: components["schemas"]["Total"];
                remaining?: components["schemas"]["Remaining"];
                opens_at?: components["schemas"]["SaleTime"];
                cause?: components["schemas"]["Cause"];
                ticket?: components["schemas"]["Ticket"];
                remaining_amount?: components["schemas"]["Amount"];
                first_day?: components["schemas"]["Day"];
                last_day?: components["schemas"]["Day"];
                /** @description The name, number, path or field in question. */
                requested?: string;
                /** @description A similar name or path that exists. */
                suggestion?: string;
                request_id: components["schemas"]["RequestId"];
            };
        };
        /**
         * @description The body of an error response in the format of RFC 9457. It also has the field of the other
         *     format, so that a client can read `error` in both.
         */
        Problem: {
            /** ErrorDetails */
            error: {
                /** @description The HTTP status. */
                code: number;
                message: string;
                reason?: components["schemas"]["RefusalReason"];
                lines?: components["schemas"]["ShortLines"];
                total?: components["schemas"]["Total"];
                remaining?: components["schemas"]["Remaining"];
                opens_at?: components["schemas"]["SaleTime"];
                cause?: components["schemas"]["Cause"];
                ticket?: components["schemas"]["Ticket"];
                remaining_amount?: components["schemas"]["Amount"];
                first_day?: components["schemas"]["Day"];
                last_day?: components["schemas"]["Day"];
                /** @description The name, number, path or field in question. */
                requested?: string;
                /** @description A similar name or path that exists. */
                suggestion?: string;
                request_id: components["schemas"]["RequestId"];
            };
            /** @enum {string} */
            type: "about:blank";
            /** @description The name of the HTTP status. */
            title: string;
            /** @description The HTTP status. */
            status: number;
            detail: string;
            reason?: components["schemas"]["RefusalReason"];
            lines?: components["schemas"]["ShortLines"];
            total?: components["schemas"]["Total"];
            remaining?: components["schemas"]["Remaining"];
            opens_at?: components["schemas"]["SaleTime"];
            cause?: components["schemas"]["Cause"];
            ticket?: components["schemas"]["Ticket"];
            remaining_amount?: components["schemas"]["Amount"];
            first_day?: components["schemas"]["Day"];
            last_day?: components["schemas"]["Day"];
            /** @description The name, number, path or field in question. */
            requested?: string;
            /** @description A similar name or path that exists. */
            suggestion?: string;
            request_id: components["schemas"]["RequestId"];
        };
        /** @description Whether a purchase can succeed now. */
        Verdict: {
            can_buy: boolean;
            /** @description What is missing, or null if people can buy. */
            reason: string | null;
        };
        /**
         * @description The new checkouts and confirms that have succeeded at this front end since its start, and
         *     the sum of their times.
         */
        CheckoutCounters: {
            /** Format: int64 */
            count: number;
            total_ms: number;
        };
        Cluster: {
            /** @description The name of the store. */
            cluster: string;
            /** @description The node that asked all nodes. */
            observer: string;
            checkouts?: components["schemas"]["CheckoutCounters"];
            time_ms: components["schemas"]["Time"];
            verdict: components["schemas"]["Verdict"];
            /**
             * @description `degraded` means that people can buy although a node is not ready. With `no-quorum`,
             *     nobody can buy, because the order replicas or the catalog have no leader that is ready.
             * @enum {string}
             */
            health: "healthy" | "degraded" | "no-quorum";
            /** @description The order replicas and the catalog replicas. */
            groups: {
                /** @enum {string} */
                group: "order" | "catalog";
                /** @description The node that claims to lead in the highest term. */
                leader: string | null;
                /** Format: int64 */
                term: number | null;
                /** @description The member that leads while it is up to date. */
                preferred: string;
                /** @description Whether all members that answered name this leader in this term. */
                agreed: boolean;
                /**
                 * LeaderTransfer
                 * @description Whether the leader would transfer leadership to the preferred member.
                 */
                transfer: {
                    possible: boolean;
                    reason: string | null;
                };
            }[];
            nodes: {
                node: string;
                /** @enum {string} */
                group: "order" | "catalog" | "frontend";
                /** Format: uri */
                url: string;
                /** @enum {string} */
                state: "ready" | "starting" | "waiting" | "unreachable";
                /** @description Whether the node has not answered yet, so that its facts are old. */
                late: boolean;
                /** @description Why the node did not answer. */
                error: string | null;
                answer_ms: number;
                /** Format: int64 */
                clock_ahead_ms: number | null;
                /**
                 * Format: int64
                 * @description The number of committed log entries that the node lacks.
                 */
                lag: number | null;
                /**
                 * LastAnswer
                 * @description What the node had when it last answered. Null while it answers in time.
                 */
                last_answer: {
                    time_ms: components["schemas"]["Time"];
                    /** Format: int64 */
                    applied_index: number | null;
                    /** Format: int64 */
                    orders: number | null;
                } | null;
                status: components["schemas"]["NodeStatus"] | null;
            }[];
        };
        /** @description What a node says about itself. Fields that do not apply to the node are null. */
        NodeStatus: {
            node: string;
            /** @enum {string} */
            role: "leader" | "follower" | "catalog" | "frontend";
            /**
             * @description A node is `waiting` if it has been ready, and now waits for a leader.
             * @enum {string}
             */
            state: "ready" | "starting" | "waiting";
            cluster: string;
            leader: string | null;
            /** Format: int64 */
            term: number | null;
            /** Format: int64 */
            commit_index: number | null;
            /** Format: int64 */
            applied_index: number | null;
            /**
             * Format: int64
             * @description The number of orders of this replica.
             */
            orders: number | null;
            /** @description The running hash of the order log. */
            hash: string | null;
            /** @description Which orders the replica had missed when it started. */
            missed: string | null;
            /** @description The followers, as their leader sees them. */
            peers: {
                node: string;
                lag: number | null;
                /** Format: int64 */
                answer_age_ms: number | null;
                round_trip_ms: number | null;
            }[] | null;
            /** Format: int64 */
            pid: number;
            uptime_s: number;
            clock_ms: components["schemas"]["Time"];
            /** @description Facts for people who observe the store. They can change with each version. */
            details: {
                [key: string]: unknown;
            };
        };
        /**
         * Format: int64
         * @description A wall-clock time in milliseconds since 1970.
         */
        Time: number;
    };
    responses: {
        /** @description The checkout after the request. */
        ChangedCheckout: {
            headers: {
                "Idempotent-Replayed": components["headers"]["Replayed"];
                "X-Request-Id": components["headers"]["RepeatedRequestId"];
                [name: string]: unknown;
            };
            content: {
                "application/json": {
                    data: components["schemas"]["Checkout"];
                };
            };
        };
        /**
         * @description A page of tickets. Only a page without `Link` is the last one. Nobody has seen a newer state
         *     before this request began.
         */
        Tickets: {
            headers: {
                "Cache-Control": components["headers"]["NoStore"];
                Link: components["headers"]["NextPage"];
                "X-Request-Id": components["headers"]["RepeatedRequestId"];
                [name: string]: unknown;
            };
            content: {
                "application/json": {
                    data: components["schemas"]["Ticket"][];
                };
            };
        };
        /** @description The ticket after the request. */
        ChangedTicket: {
            headers: {
                "Idempotent-Replayed": components["headers"]["Replayed"];
                "X-Request-Id": components["headers"]["RepeatedRequestId"];
                [name: string]: unknown;
            };
            content: {
                "application/json": {
                    data: components["schemas"]["Ticket"];
                };
            };
        };
        /** @description The resource still has the tag in `If-None-Match`. */
        NotModified: {
            headers: {
                /** @description The tag of the resource. */
                ETag: string;
                /** @description Present if the response with the status 200 has it. */
                "Cache-Control"?: string;
                /** @description Present if the response with the status 200 has it. */
                "Cache-Status"?: string;
                Vary: components["headers"]["VaryByAccept"];
                "X-Request-Id": components["headers"]["RepeatedRequestId"];
                [name: string]: unknown;
            };
            content?: never;
        };
        /** @description The request is malformed, or a value is out of range. */
        Invalid: {
            headers: {
                Vary: components["headers"]["VaryByAccept"];
                "X-Request-Id": components["headers"]["RequestId"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Error"];
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description There is no such product, pool, order, checkout, ticket or path. */
        NotFound: {
            headers: {
                Vary: components["headers"]["VaryByAccept"];
                "X-Request-Id": components["headers"]["RequestId"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Error"];
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description A stream is sent as `text/event-stream`, which `Accept` excludes. */
        NotAcceptable: {
            headers: {
                Vary: components["headers"]["VaryByAccept"];
                "X-Request-Id": components["headers"]["RequestId"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Error"];
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /**
         * @description Stock, a limit, a sale time or a queue refuses the purchase. A later request with the same
         *     key can succeed. The error has a `reason` if the request has a `customer`, and if a pool or
         *     a sale time refuses.
         */
        NotEnoughStock: {
            headers: {
                Vary: components["headers"]["VaryByAccept"];
                "X-Request-Id": components["headers"]["RequestId"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Error"];
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /**
         * @description A product to add exists or looks like another one, the catalog is full, or the store refuses
         *     a change with the reason `below_zero`, `version_changed`, `in_use` or `would_oversell`.
         *     Nothing has changed.
         */
        ProductExists: {
            headers: {
                Vary: components["headers"]["VaryByAccept"];
                "X-Request-Id": components["headers"]["RequestId"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Error"];
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The store refuses the request. The field `reason` tells a program why. */
        Refused: {
            headers: {
                Vary: components["headers"]["VaryByAccept"];
                "X-Request-Id": components["headers"]["RequestId"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Error"];
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The orders after this event are archived, or a restore has lost the event. */
        EventGone: {
            headers: {
                "Cache-Control": components["headers"]["NoStore"];
                Vary: components["headers"]["VaryByAccept"];
                "X-Request-Id": components["headers"]["RequestId"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Error"];
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The product or pool is retired. Its orders remain. */
        Retired: {
            headers: {
                "Cache-Control": components["headers"]["NoStore"];
                Vary: components["headers"]["VaryByAccept"];
                "X-Request-Id": components["headers"]["RequestId"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Error"];
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /**
         * @description An operator has archived the order, or the first order that the request asks for. The
         *     message names the first order that the store still has.
         */
        Archived: {
            headers: {
                "Cache-Control": components["headers"]["NoStore"];
                Vary: components["headers"]["VaryByAccept"];
                "X-Request-Id": components["headers"]["RequestId"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Error"];
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The range reaches into archived orders. `first_day` is the earliest `from` that does not. */
        DaysArchived: {
            headers: {
                "Cache-Control": components["headers"]["NoStore"];
                Vary: components["headers"]["VaryByAccept"];
                "X-Request-Id": components["headers"]["RequestId"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Error"];
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The body is longer than 64 KiB, or than 2 MiB for a new checkout. */
        TooLarge: {
            headers: {
                Vary: components["headers"]["VaryByAccept"];
                "X-Request-Id": components["headers"]["RequestId"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Error"];
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The body is not declared as JSON, or it is compressed. */
        NotJson: {
            headers: {
                Vary: components["headers"]["VaryByAccept"];
                "X-Request-Id": components["headers"]["RequestId"];
                /** @description Present if the body has a `Content-Encoding`, which the store does not support. */
                "Accept-Encoding"?: "identity";
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Error"];
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description An earlier request with the same `Idempotency-Key` had another body. */
        KeyReused: {
            headers: {
                Vary: components["headers"]["VaryByAccept"];
                "X-Request-Id": components["headers"]["RequestId"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Error"];
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /**
         * @description The store cannot answer now. A purchase may have happened nevertheless. It is safe to repeat
         *     the request with the same `Idempotency-Key`. A purchase, checkout, extension or admission
         *     without a key gets no `Retry-After` if its outcome is unknown.
         *
         *     In a rush, `POST /orders` and `POST /checkouts` can get the message "too many buyers wait".
         *     Such a request had no effect, and its `Retry-After` is 1 to 5 s at random. From the third
         *     refusal in a row on one connection, each within a second of the one before, such a response
         *     comes a second late, and so does one with the status 429.
         */
        Unavailable: {
            headers: {
                Vary: components["headers"]["VaryByAccept"];
                "X-Request-Id": components["headers"]["RequestId"];
                "Retry-After": components["headers"]["RetryAfter"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Error"];
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /**
         * @description Any other error of HTTP, such as 401 (no valid token), 405 (wrong method), 412 (`If-Match`)
         *     or 429 (too many requests).
         */
        Error: {
            headers: {
                /** @description Present twice if the status is 401, for `Basic` and for `Bearer`. */
                "WWW-Authenticate"?: string;
                /** @description The number of seconds to wait. Present if the status is 429. */
                "Retry-After"?: number;
                Vary: components["headers"]["VaryByAccept"];
                "X-Request-Id": components["headers"]["RequestId"];
                Allow: components["headers"]["Allow"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Error"];
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /**
         * @description Server-sent events; the schema describes one of them. The stream ends only if the client is
         *     too slow, if its next order is archived, or if the front end stops. Below `/streams/`, a
         *     browser's `EventSource` gets the event `end` with the code `unavailable` in place of status
         *     429 or 5xx.
         */
        Events: {
            headers: {
                /** @description Tells nginx to pass each event on at once. */
                "X-Accel-Buffering"?: "no";
                /** @description Forbids caches to store the stream. */
                "Cache-Control": "no-store";
                "X-Request-Id": components["headers"]["RepeatedRequestId"];
                [name: string]: unknown;
            };
            content: {
                "text/event-stream": components["schemas"]["StreamEvent"];
            };
        };
    };
    parameters: {
        /** @description The first day. Without it, the report begins with the first order. */
        FirstDay: components["schemas"]["Day"];
        /** @description The last day. Without it, the report ends now. */
        LastDay: components["schemas"]["Day"];
        /**
         * @description The name of the IANA time zone whose days count. Without it, the store's zone.
         * @example Europe/Berlin
         */
        Zone: string;
        /** @example 0 */
        OrderNumber: components["schemas"]["OrderNumber"];
        CheckoutId: components["schemas"]["CheckoutId"];
        /**
         * @description A key belongs to one client and one path. The store remembers it for ever, but only after a
         *     success. A repeat with the same body changes nothing, and returns the current state. Keys
         *     are compared as sent, quotes included.
         */
        IdempotencyKey: string;
        /**
         * @description The proof of the order that is meant. If the number names another order or none, the request
         *     is refused with `wrong_order`, also if its key is known. A repeat may add or omit the proof.
         *     From the first number that a restore or an accepted loss gives again, a new request without
         *     a proof gets status 428.
         */
        OrderProof: components["schemas"]["Proof"];
        /** @description Selects the full view, which has further fields. */
        View: "full";
        /**
         * @deprecated
         * @description Has no effect.
         */
        IgnoredView: "full" | "all";
        /**
         * @description The last ticket before the page, as `ORDER-UNIT`. Without it, the first page.
         * @example 41-2
         */
        AfterTicket: string;
        /** @description The largest number of tickets in the page. */
        TicketLimit: number;
        /** @description Selects those with exactly this group. An empty text selects all. */
        Group: components["schemas"]["Group"];
        /** @description With `true`, selects evenings, their shares, and the products that use either. With `false`, selects all others. */
        Dated: boolean;
        /** @description Selects the evenings that begin at this time or later, or their products. The earliest evening comes first. */
        StartsFrom: string;
        /** @description Selects the evenings that begin before this time, or their products. Without `starts_from`, the latest evening comes first. */
        StartsBefore: string;
        /** @description Selects those whose name, title, group and evenings (as in Thu 2 Apr 2037, 20:00) contain all these words, apart from letter case and accents. */
        Search: string;
        /**
         * @description The id of the last event that the client has, or `now` for new events only. Without it, the
         *     feed begins at the first order that is not archived.
         */
        AfterEvent: string;
        /** @description The `ETag` of an earlier response. If nothing has changed, the status is 304. */
        IfNoneMatch: string;
    };
    requestBodies: never;
    headers: {
        /** @description A text in quotes that changes whenever the body changes. */
        ContentTag: string;
        /** @description The address of the next page. A short page can have one too. */
        NextPage: string;
        /** @description Forbids caches to store the response. */
        NoStore: "no-store";
        /** @description Present if the request has a key, and an earlier request has made the change. */
        Replayed: "true";
        /** @description The request header on which the format of the body depends. */
        VaryByAccept: "Accept";
        /** @description The number of seconds after which the client can repeat the request. A write of unknown outcome gets none if it is not safe to repeat. */
        RetryAfter: number;
        /** @description The methods that the path allows. Present if the status is 405. */
        Allow: string;
        /**
         * @description The id of the request, which is also in the log of the front end if the status is 5xx. It is
         *     the id that the client sent, if that has 1 to 128 letters, digits or characters of
         *     `-._~+/=:@`. Otherwise the front end creates an id.
         */
        RequestId: components["schemas"]["RequestId"];
        /** @description The id of the request. Present if the request has this header. */
        RepeatedRequestId: components["schemas"]["RequestId"];
    };
    pathItems: never;
}
export type $defs = Record<string, never>;
export interface operations {
    listProducts: {
        parameters: {
            query?: {
                /**
                 * @description The name of the last product before the page. Without it, the first page.
                 * @example Tux
                 */
                after?: components["schemas"]["Name"];
                /** @description The largest number of products in the page. */
                limit?: number;
                /** @description Selects those whose name, title, group and evenings (as in Thu 2 Apr 2037, 20:00) contain all these words, apart from letter case and accents. */
                search?: components["parameters"]["Search"];
                /** @description Selects those with exactly this group. An empty text selects all. */
                group?: components["parameters"]["Group"];
                /** @description With `true`, selects evenings, their shares, and the products that use either. With `false`, selects all others. */
                dated?: components["parameters"]["Dated"];
                /** @description Selects the evenings that begin at this time or later, or their products. The earliest evening comes first. */
                starts_from?: components["parameters"]["StartsFrom"];
                /** @description Selects the evenings that begin before this time, or their products. Without `starts_from`, the latest evening comes first. */
                starts_before?: components["parameters"]["StartsBefore"];
                /** @description Selects the products that use this pool. */
                pool?: components["schemas"]["Name"];
                /** @description Selects the full view, which has further fields. */
                view?: components["parameters"]["View"];
            };
            header?: {
                /** @description The `ETag` of an earlier response. If nothing has changed, the status is 304. */
                "If-None-Match"?: components["parameters"]["IfNoneMatch"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of products. If it has fewer products than `limit`, it is the last page. */
            200: {
                headers: {
                    ETag: components["headers"]["ContentTag"];
                    Link: components["headers"]["NextPage"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Product"][];
                    };
                };
            };
            304: components["responses"]["NotModified"];
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    getProduct: {
        parameters: {
            query?: {
                /** @description Selects the full view, which has further fields. */
                view?: components["parameters"]["View"];
            };
            header?: {
                /** @description The `ETag` of an earlier response. If nothing has changed, the status is 304. */
                "If-None-Match"?: components["parameters"]["IfNoneMatch"];
            };
            path: {
                /** @example Tux */
                name: components["schemas"]["Name"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /**
             * @description The product. Nobody has seen a newer state before this request began, unless the header
             *     `Age` is present.
             */
            200: {
                headers: {
                    /** @description The version of the product in quotes. Each change increases the version. */
                    ETag: string | unknown | unknown;
                    /**
                     * @description The number of seconds since this state was last known to be current. Present only
                     *     while the catalog is down, and only if the store allows such answers
                     *     (`cache.serve-stale`).
                     */
                    Age?: number;
                    /**
                     * @description Where the answer came from (RFC 9211). `toystore; hit` is the front end's cache, and
                     *     `toystore; fwd=uri-miss` the catalog. With `view=full` or without a cache, it is
                     *     `toystore; fwd=bypass`. An answer with `Age` has `toystore; hit; detail=stale`.
                     */
                    "Cache-Status"?: string;
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Product"];
                    };
                };
            };
            304: components["responses"]["NotModified"];
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            410: components["responses"]["Retired"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    listPools: {
        parameters: {
            query?: {
                /** @description The name of the last pool before the page. Without it, the first page. */
                after?: components["schemas"]["Name"];
                /** @description The largest number of pools in the page. */
                limit?: number;
                /** @description Selects those whose name, title, group and evenings (as in Thu 2 Apr 2037, 20:00) contain all these words, apart from letter case and accents. */
                search?: components["parameters"]["Search"];
                /** @description Selects those with exactly this group. An empty text selects all. */
                group?: components["parameters"]["Group"];
                /** @description With `true`, selects evenings, their shares, and the products that use either. With `false`, selects all others. */
                dated?: components["parameters"]["Dated"];
                /** @description Selects the evenings that begin at this time or later, or their products. The earliest evening comes first. */
                starts_from?: components["parameters"]["StartsFrom"];
                /** @description Selects the evenings that begin before this time, or their products. Without `starts_from`, the latest evening comes first. */
                starts_before?: components["parameters"]["StartsBefore"];
            };
            header?: {
                /** @description The `ETag` of an earlier response. If nothing has changed, the status is 304. */
                "If-None-Match"?: components["parameters"]["IfNoneMatch"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of pools. If it has fewer pools than `limit`, it is the last page. */
            200: {
                headers: {
                    ETag: components["headers"]["ContentTag"];
                    Link: components["headers"]["NextPage"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Pool"][];
                    };
                };
            };
            304: components["responses"]["NotModified"];
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    getPool: {
        parameters: {
            query?: never;
            header?: {
                /** @description The `ETag` of an earlier response. If nothing has changed, the status is 304. */
                "If-None-Match"?: components["parameters"]["IfNoneMatch"];
            };
            path: {
                /** @example Hall */
                name: components["schemas"]["Name"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The pool. */
            200: {
                headers: {
                    ETag: components["headers"]["ContentTag"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Pool"];
                    };
                };
            };
            304: components["responses"]["NotModified"];
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            410: components["responses"]["Retired"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    callOffPool: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @example Hall */
                name: components["schemas"]["Name"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /**
                     * Format: int64
                     * @description From the last answer. The request then begins no call-off, even if the pool was
                     *     opened again. It gets status 400 unless that call-off is the pool's newest.
                     */
                    number?: number;
                    /**
                     * @description Adds up what would happen, and changes nothing.
                     * @default false
                     */
                    dry_run?: boolean;
                    products?: {
                        name: components["schemas"]["Name"];
                        /**
                         * @description Cancels the tickets, and refunds their value.
                         * @constant
                         */
                        cancel?: true;
                        /** @description The money for each ticket, which stays valid. With 0, the orders stay as they are. */
                        amount?: components["schemas"]["Price"];
                    }[];
                    /**
                     * @description Cancels the tickets of all other products.
                     * @default false
                     */
                    cancel_others?: boolean;
                    /**
                     * @description The choice for all other products, in place of `cancel_others`, if the pool is an
                     *     evening. A ticket with another evening that is not called off stays valid, and
                     *     gets its price divided by the number of its evenings. Any other is cancelled.
                     * @default false
                     */
                    fair_share?: boolean;
                };
            };
        };
        responses: {
            /** @description The state of the whole call-off. */
            200: {
                headers: {
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["CallOff"];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["NotJson"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    listSetupRisks: {
        parameters: {
            query?: never;
            header?: {
                /** @description The `ETag` of an earlier response. If nothing has changed, the status is 304. */
                "If-None-Match"?: components["parameters"]["IfNoneMatch"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The risks, in the order of the catalog. */
            200: {
                headers: {
                    ETag: components["headers"]["ContentTag"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: {
                            name: components["schemas"]["Name"];
                            /** @description What can go wrong with this product or pool, and what helps. */
                            message: string;
                        }[];
                    };
                };
            };
            304: components["responses"]["NotModified"];
            400: components["responses"]["Invalid"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    listProductChanges: {
        parameters: {
            query?: {
                /** @description The number of the last change before the page. Without it, the first page. */
                after?: number;
                /** @description The largest number of changes in the page. */
                limit?: number;
                /**
                 * @deprecated
                 * @description Has no effect.
                 */
                view?: components["parameters"]["IgnoredView"];
            };
            header?: {
                /** @description The `ETag` of an earlier response. If nothing has changed, the status is 304. */
                "If-None-Match"?: components["parameters"]["IfNoneMatch"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of changes. If it has fewer changes than `limit`, it is the last page. */
            200: {
                headers: {
                    ETag: components["headers"]["ContentTag"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: {
                            /**
                             * Format: int64
                             * @description The first change has number 0.
                             */
                            number: number;
                            time_ms: components["schemas"]["Time"];
                            user: string;
                            action: components["schemas"]["Action"];
                            name: components["schemas"]["Name"];
                            price?: components["schemas"]["Price"];
                            /**
                             * Format: int64
                             * @description Below 0 only for `adjust`.
                             */
                            quantity?: number;
                            restock?: components["schemas"]["Restock"];
                            limit?: components["schemas"]["Limit"];
                            uses?: components["schemas"]["Uses"];
                            opens_at?: components["schemas"]["NewSaleTime"];
                            closes_at?: components["schemas"]["NewSaleTime"];
                            queue?: components["schemas"]["Queue"];
                            pace?: components["schemas"]["Pace"];
                            title?: components["schemas"]["Title"];
                            group?: components["schemas"]["Group"];
                            listed?: components["schemas"]["Listed"];
                            starts_at?: components["schemas"]["NewSaleTime"];
                            part_of?: components["schemas"]["PartOf"];
                            door?: components["schemas"]["Door"];
                            /**
                             * @description Present for a change of a pool.
                             * @constant
                             */
                            pool?: true;
                            /** Format: int64 */
                            if_version?: number;
                            reason?: components["schemas"]["Note"];
                            /** @description Whether this is an automatic restock. */
                            automatic: boolean;
                            /** @description The id of the request. */
                            change_id: string;
                            /**
                             * Format: int64
                             * @description The own version of the product or pool after the change.
                             */
                            version: number;
                        }[];
                    };
                };
            };
            304: components["responses"]["NotModified"];
            400: components["responses"]["Invalid"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    changeProducts: {
        parameters: {
            query?: never;
            header?: {
                /** @description A text that no other request has, for example a random UUID. */
                "Idempotency-Key"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "user": "ada",
                 *       "changes": [
                 *         {
                 *           "action": "price",
                 *           "name": "Tux",
                 *           "price": 17.99
                 *         }
                 *       ]
                 *     }
                 */
                "application/json": {
                    /** @description The person or program that requests the changes. */
                    user: string;
                    changes: components["schemas"]["ProductChange"][];
                };
            };
        };
        responses: {
            /** @description The changes are made, and every front end shows them. */
            200: {
                headers: {
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        /** @description The states of the changed products and pools. A pool has the price 0. */
                        data: {
                            name: components["schemas"]["Name"];
                            price: components["schemas"]["Price"];
                            /** Format: int64 */
                            quantity: number;
                            /** Format: int64 */
                            version: number;
                            /** @description Whether the product is no longer sold. */
                            retired: boolean;
                            own_quantity?: components["schemas"]["OwnQuantity"];
                            own_version?: components["schemas"]["OwnVersion"];
                            /**
                             * @description Present for a pool.
                             * @constant
                             */
                            pool?: true;
                        }[];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["ProductExists"];
            410: components["responses"]["Retired"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["NotJson"];
            422: components["responses"]["KeyReused"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    listOrders: {
        parameters: {
            query?: {
                /**
                 * @description The number of the last order before the page. Without it, or with -1, the page begins
                 *     with the first order that is not archived.
                 * @example 99
                 */
                after?: number;
                /** @description The largest number of orders in the page. */
                limit?: number;
                /**
                 * @description Selects this number of the newest orders, oldest first. Cannot be combined with other
                 *     parameters.
                 */
                newest?: number;
                /** @description Selects the full view, which has further fields. */
                view?: components["parameters"]["View"];
            };
            header?: {
                /** @description The `ETag` of an earlier response. If nothing has changed, the status is 304. */
                "If-None-Match"?: components["parameters"]["IfNoneMatch"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of orders. */
            200: {
                headers: {
                    ETag: components["headers"]["ContentTag"];
                    /**
                     * @description The address of the next page. Absent if the page has fewer orders than `limit`, and
                     *     if the request has the parameter `newest`.
                     */
                    Link?: string | unknown | unknown | unknown;
                    /** @description One header for each restore whose `first_order` is at most `after`; see `GET /restores`. */
                    Restored?: string;
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Order"][];
                    };
                };
            };
            304: components["responses"]["NotModified"];
            400: components["responses"]["Invalid"];
            410: components["responses"]["Archived"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    buy: {
        parameters: {
            query?: never;
            header?: {
                /**
                 * @description A text that no other purchase has, for example a random UUID. Requests with the same key
                 *     and the same body are the same purchase. Keys are compared as sent, quotes included.
                 * @example 8c2f7a4e-6d0b-4f6f-9a53-0d1f6f1f2a77
                 */
                "Idempotency-Key"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "name": "Tux",
                 *       "quantity": 10
                 *     }
                 */
                "application/json": {
                    name: components["schemas"]["Name"];
                    quantity: components["schemas"]["Quantity"];
                    customer?: components["schemas"]["Customer"];
                };
            };
        };
        responses: {
            /** @description The order is stored on a majority of the order replicas. */
            200: {
                headers: {
                    /**
                     * @description The version of the product after this purchase. A product with a lower version in
                     *     its `ETag` is older than the purchase.
                     */
                    "Product-Version": number;
                    /** @description The proof of the order. */
                    "Order-Proof"?: components["schemas"]["Proof"];
                    /** @description Present if an earlier request with the same key placed the order. */
                    "Idempotent-Replayed"?: "true";
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        /** Purchase */
                        data: {
                            order_number: components["schemas"]["OrderNumber"];
                        };
                    };
                };
            };
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["NotEnoughStock"];
            410: components["responses"]["Retired"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["NotJson"];
            422: components["responses"]["KeyReused"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    getOrder: {
        parameters: {
            query?: {
                /** @description Selects the full view, which has further fields. */
                view?: components["parameters"]["View"];
            };
            header?: {
                /** @description The `ETag` of an earlier response. If nothing has changed, the status is 304. */
                "If-None-Match"?: components["parameters"]["IfNoneMatch"];
            };
            path: {
                /** @example 0 */
                number: components["parameters"]["OrderNumber"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The order. Only its `cancelled` ever changes. */
            200: {
                headers: {
                    ETag: components["headers"]["ContentTag"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Order"];
                    };
                };
            };
            304: components["responses"]["NotModified"];
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            410: components["responses"]["Archived"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    getOrderOrigin: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @example 0 */
                number: components["parameters"]["OrderNumber"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The origin of the order. */
            200: {
                headers: {
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        /** OrderOrigin */
                        data: {
                            number: components["schemas"]["OrderNumber"];
                            /** Format: int64 */
                            log_index: number;
                            /**
                             * Format: int64
                             * @description The Raft term of the log entry, or null if unknown.
                             */
                            term: number | null;
                            /** @description The replica that led in this term, or null if unknown. */
                            leader: string | null;
                        };
                    };
                };
            };
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            410: components["responses"]["Archived"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    listCancellations: {
        parameters: {
            query?: {
                /**
                 * @deprecated
                 * @description Has no effect.
                 */
                view?: components["parameters"]["IgnoredView"];
                /** @description The position from the header `Link`. Without it, the first page. */
                after?: number;
                /** @description The largest number of cancellations in the page. */
                limit?: number;
            };
            header?: never;
            path: {
                /** @example 0 */
                number: components["parameters"]["OrderNumber"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of cancellations. */
            200: {
                headers: {
                    "Cache-Control": components["headers"]["NoStore"];
                    Link: components["headers"]["NextPage"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Cancellation"][];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            410: components["responses"]["Archived"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    cancelOrder: {
        parameters: {
            query?: never;
            header?: {
                /**
                 * @description A key belongs to one client and one path. The store remembers it for ever, but only after a
                 *     success. A repeat with the same body changes nothing, and returns the current state. Keys
                 *     are compared as sent, quotes included.
                 */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /**
                 * @description The proof of the order that is meant. If the number names another order or none, the request
                 *     is refused with `wrong_order`, also if its key is known. A repeat may add or omit the proof.
                 *     From the first number that a restore or an accepted loss gives again, a new request without
                 *     a proof gets status 428.
                 */
                "Order-Proof"?: components["parameters"]["OrderProof"];
            };
            path: {
                /** @example 0 */
                number: components["parameters"]["OrderNumber"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description It can be 0 only with an `amount` above 0. */
                    quantity: number;
                    /**
                     * @description Whether the units can be bought again. With the quantity 0, the store ignores
                     *     it, and also accepts a request without it.
                     */
                    restock: boolean;
                    reason?: components["schemas"]["Note"];
                    /**
                     * @description As many tickets as `quantity`. Without it, the store first takes those that were
                     *     never admitted, and among them the highest numbers.
                     */
                    units?: components["schemas"]["Units"];
                    /**
                     * @description Refuses if one of the tickets was ever admitted, even if that was undone.
                     * @default true
                     */
                    if_unused?: boolean;
                    /** @description Without it, the value of the tickets, which is their price less their part of earlier refunds. */
                    amount?: components["schemas"]["Amount"];
                    /**
                     * @description False if the money is settled in another way, so that the shop pays nothing.
                     *     With true, the shop pays back all of it, whoever took the money.
                     */
                    pay_back?: components["schemas"]["PayBack"];
                    once?: components["schemas"]["Once"];
                    /** @description Makes `pay_back` false. */
                    paid_by?: components["schemas"]["PaidBy"];
                    by_card?: components["schemas"]["ByCard"];
                };
            };
        };
        responses: {
            /** @description The cancellation is stored, and every front end shows the restocked units. */
            200: {
                headers: {
                    "Idempotent-Replayed": components["headers"]["Replayed"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Cancellation"];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Refused"];
            410: components["responses"]["Archived"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["NotJson"];
            422: components["responses"]["KeyReused"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    getPayouts: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @example 0 */
                number: components["parameters"]["OrderNumber"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description What is owed and what was paid. */
            200: {
                headers: {
                    "Cache-Control": components["headers"]["NoStore"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Payouts"];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    payOutOrder: {
        parameters: {
            query?: never;
            header?: {
                /**
                 * @description A key belongs to one client and one path. The store remembers it for ever, but only after a
                 *     success. A repeat with the same body changes nothing, and returns the current state. Keys
                 *     are compared as sent, quotes included.
                 */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /**
                 * @description The proof of the order that is meant. If the number names another order or none, the request
                 *     is refused with `wrong_order`, also if its key is known. A repeat may add or omit the proof.
                 *     From the first number that a restore or an accepted loss gives again, a new request without
                 *     a proof gets status 428.
                 */
                "Order-Proof"?: components["parameters"]["OrderProof"];
            };
            path: {
                /** @example 0 */
                number: components["parameters"]["OrderNumber"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description How the buyer got the money, such as `cash`. */
                    paid_by: string;
                    by_card?: components["schemas"]["ByCard"];
                };
            };
        };
        responses: {
            /** @description The payout is stored. */
            200: {
                headers: {
                    "Idempotent-Replayed": components["headers"]["Replayed"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Payout"];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Refused"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["NotJson"];
            422: components["responses"]["KeyReused"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    listCancelledUnits: {
        parameters: {
            query: {
                /** @description The numbers of the orders, separated by commas. */
                orders: components["schemas"]["OrderNumber"][];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One item for each of these orders that has cancellations. */
            200: {
                headers: {
                    "Cache-Control": components["headers"]["NoStore"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: {
                            order_number: components["schemas"]["OrderNumber"];
                            quantity: components["schemas"]["Quantity"];
                        }[];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    listCheckouts: {
        parameters: {
            query?: {
                customer?: components["schemas"]["Customer"];
                reference?: components["schemas"]["Reference"];
                state?: components["schemas"]["CheckoutState"];
                /**
                 * @deprecated
                 * @description Has no effect.
                 */
                view?: components["parameters"]["IgnoredView"];
                /** @description The id of the last checkout before the page. Without it, the first page. */
                after?: components["schemas"]["CheckoutId"];
                /** @description The largest number of checkouts in the page. */
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of checkouts. Only a page without `Link` is the last one. */
            200: {
                headers: {
                    "Cache-Control": components["headers"]["NoStore"];
                    Link: components["headers"]["NextPage"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Checkout"][];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    createCheckout: {
        parameters: {
            query?: never;
            header?: {
                /**
                 * @description A key belongs to one client and one path. The store remembers it for ever, but only after a
                 *     success. A repeat with the same body changes nothing, and returns the current state. Keys
                 *     are compared as sent, quotes included.
                 */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "lines": [
                 *         {
                 *           "name": "Tux",
                 *           "quantity": 2
                 *         },
                 *         {
                 *           "name": "Whale",
                 *           "quantity": 1
                 *         }
                 *       ],
                 *       "customer": "c-17"
                 *     }
                 */
                "application/json": {
                    /** @description Lines of the same product are added up, to at most 1,000,000 units. */
                    lines: {
                        name: components["schemas"]["Name"];
                        quantity: components["schemas"]["Quantity"];
                    }[];
                    customer?: components["schemas"]["Customer"];
                    /** @description One that would count as a label in the takings, such as `counter:cash`, needs `paid_by`. */
                    reference?: components["schemas"]["Reference"];
                    /** @default 600 */
                    expires_in?: components["schemas"]["Lifetime"];
                    /** @description Needs the role `sell`. */
                    paid_by?: components["schemas"]["PaidBy"];
                    /**
                     * @description The store refuses the checkout if it has another total. A waiting checkout
                     *     expires if the total at its turn is higher.
                     */
                    expected_total?: components["schemas"]["Total"];
                    /**
                     * @description Whether the store places the orders at once.
                     * @default false
                     */
                    confirm?: boolean;
                    /**
                     * @description Whether the checkout joins a queue if it is not its turn at once. This needs a
                     *     `customer`, excludes `confirm`, and all lines must use the same pool with a queue.
                     * @default false
                     */
                    wait?: boolean;
                };
            };
        };
        responses: {
            200: components["responses"]["ChangedCheckout"];
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Refused"];
            410: components["responses"]["Retired"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["NotJson"];
            422: components["responses"]["KeyReused"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    getCheckout: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: components["parameters"]["CheckoutId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The checkout. */
            200: {
                headers: {
                    "Cache-Control": components["headers"]["NoStore"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Checkout"];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    confirmCheckout: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: components["parameters"]["CheckoutId"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": {
                    /**
                     * @description `retry` takes the units of an expired checkout again, if they could be bought now
                     *     and the total has not risen. The lines keep their prices. A refusal has a `cause`.
                     *     A shop that wants this sends it with every confirm.
                     * @default refuse
                     * @enum {string}
                     */
                    if_expired?: "refuse" | "retry";
                };
            };
        };
        responses: {
            200: components["responses"]["ChangedCheckout"];
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Refused"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["NotJson"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    releaseCheckout: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: components["parameters"]["CheckoutId"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": Record<string, never>;
            };
        };
        responses: {
            200: components["responses"]["ChangedCheckout"];
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Refused"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["NotJson"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    extendCheckout: {
        parameters: {
            query?: never;
            header?: {
                /**
                 * @description A key belongs to one client and one path. The store remembers it for ever, but only after a
                 *     success. A repeat with the same body changes nothing, and returns the current state. Keys
                 *     are compared as sent, quotes included.
                 */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                id: components["parameters"]["CheckoutId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    expires_in: components["schemas"]["Lifetime"];
                };
            };
        };
        responses: {
            200: components["responses"]["ChangedCheckout"];
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Refused"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["NotJson"];
            422: components["responses"]["KeyReused"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    listCheckoutTickets: {
        parameters: {
            query?: {
                /**
                 * @description The last ticket before the page, as `ORDER-UNIT`. Without it, the first page.
                 * @example 41-2
                 */
                after?: components["parameters"]["AfterTicket"];
                /** @description The largest number of tickets in the page. */
                limit?: components["parameters"]["TicketLimit"];
            };
            header?: never;
            path: {
                id: components["parameters"]["CheckoutId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["Tickets"];
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            410: components["responses"]["Archived"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    exchangeTickets: {
        parameters: {
            query?: never;
            header?: {
                /**
                 * @description A key belongs to one client and one path. The store remembers it for ever, but only after a
                 *     success. A repeat with the same body changes nothing, and returns the current state. Keys
                 *     are compared as sent, quotes included.
                 */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /**
                 * @description The proof of the order that is meant. If the number names another order or none, the request
                 *     is refused with `wrong_order`, also if its key is known. A repeat may add or omit the proof.
                 *     From the first number that a restore or an accepted loss gives again, a new request without
                 *     a proof gets status 428.
                 */
                "Order-Proof"?: components["parameters"]["OrderProof"];
            };
            path: {
                /** @example 0 */
                number: components["parameters"]["OrderNumber"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    units: components["schemas"]["Units"];
                    lines: {
                        name: components["schemas"]["Name"];
                        quantity: components["schemas"]["Quantity"];
                    }[];
                    /** @description Another difference is refused with `price_changed`. */
                    expected_difference?: components["schemas"]["Difference"];
                    /** @description Needed for a difference other than 0. Without a difference, the old checkout's label stays. */
                    paid_by?: components["schemas"]["PaidBy"];
                    by_card?: components["schemas"]["ByCard"];
                    /**
                     * @description Refuses if one of the tickets was ever admitted. With `false`, the new ticket gets in again.
                     * @default true
                     */
                    if_unused?: boolean;
                };
            };
        };
        responses: {
            /** @description The exchange is stored, and every front end shows the units that it gave back. */
            200: {
                headers: {
                    "Idempotent-Replayed": components["headers"]["Replayed"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Exchange"];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Refused"];
            410: components["responses"]["Archived"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["NotJson"];
            422: components["responses"]["KeyReused"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    listOrderTickets: {
        parameters: {
            query?: {
                /**
                 * @description The last ticket before the page, as `ORDER-UNIT`. Without it, the first page.
                 * @example 41-2
                 */
                after?: components["parameters"]["AfterTicket"];
                /** @description The largest number of tickets in the page. */
                limit?: components["parameters"]["TicketLimit"];
            };
            header?: {
                /**
                 * @description The proof of the order that is meant. If the number names another order or none, the read
                 *     is refused. From the first number that a restore or an accepted loss gives again, the
                 *     tickets have their codes only with the proof.
                 */
                "Order-Proof"?: components["schemas"]["Proof"];
            };
            path: {
                /** @example 0 */
                number: components["parameters"]["OrderNumber"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /**
             * @description A page of tickets. Only a page without `Link` is the last one. Nobody has seen a newer
             *     state before this request began.
             */
            200: {
                headers: {
                    "Cache-Control": components["headers"]["NoStore"];
                    Link: components["headers"]["NextPage"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["OrderTicket"][];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Refused"];
            410: components["responses"]["Archived"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    replaceTicket: {
        parameters: {
            query?: never;
            header?: {
                /**
                 * @description A key belongs to one client and one path. The store remembers it for ever, but only after a
                 *     success. A repeat with the same body changes nothing, and returns the current state. Keys
                 *     are compared as sent, quotes included.
                 */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /**
                 * @description The proof of the order that is meant. If the number names another order or none, the request
                 *     is refused with `wrong_order`, also if its key is known. A repeat may add or omit the proof.
                 *     From the first number that a restore or an accepted loss gives again, a new request without
                 *     a proof gets status 428.
                 */
                "Order-Proof"?: components["parameters"]["OrderProof"];
            };
            path: {
                /** @example 0 */
                number: components["parameters"]["OrderNumber"];
                /** @example 1 */
                unit: components["schemas"]["Unit"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": Record<string, never>;
            };
        };
        responses: {
            200: components["responses"]["ChangedTicket"];
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Refused"];
            410: components["responses"]["Archived"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["NotJson"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    getTicket: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                code: components["schemas"]["TypedCode"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The ticket. Nobody has seen a newer state before this request began. */
            200: {
                headers: {
                    "Cache-Control": components["headers"]["NoStore"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Ticket"];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Refused"];
            410: components["responses"]["Archived"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    countAdmissions: {
        parameters: {
            query: {
                at: components["schemas"]["Place"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The count. It can lag by 2 seconds. */
            200: {
                headers: {
                    "Cache-Control": components["headers"]["NoStore"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["AdmissionCount"];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    admit: {
        parameters: {
            query?: never;
            header?: {
                /**
                 * @description A key belongs to one client and one path. The store remembers it for ever, but only after a
                 *     success. A repeat with the same body changes nothing, and returns the current state. Keys
                 *     are compared as sent, quotes included.
                 */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    code: components["schemas"]["TypedCode"];
                    at: components["schemas"]["Place"];
                    /**
                     * @description Takes the admission back, so that the ticket can be admitted there again.
                     * @default false
                     */
                    undo?: boolean;
                    /**
                     * @description Only with `undo`. The `time` of the admission that you mean, as the store showed it. If the ticket has
                     *     got in again since, the undo gets `not_admitted`. Without this field, it takes
                     *     back the present admission.
                     */
                    admission?: string;
                };
            };
        };
        responses: {
            200: components["responses"]["ChangedTicket"];
            400: components["responses"]["Invalid"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Refused"];
            410: components["responses"]["Archived"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["NotJson"];
            422: components["responses"]["KeyReused"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    listEvents: {
        parameters: {
            query?: {
                /**
                 * @description The id of the last event that the client has, or `now` for new events only. Without it, the
                 *     feed begins at the first order that is not archived.
                 */
                after?: components["parameters"]["AfterEvent"];
                /**
                 * @deprecated
                 * @description Has no effect.
                 */
                view?: components["parameters"]["IgnoredView"];
                /** @description The largest number of events in the page. */
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of events. Only an empty page means that the reader is up to date. */
            200: {
                headers: {
                    "Cache-Control": components["headers"]["NoStore"];
                    Link: components["headers"]["NextPage"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["FeedEvent"][];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            410: components["responses"]["EventGone"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    getSalesReport: {
        parameters: {
            query?: {
                /** @description Whether a row is one product on one day, or one product on all days. */
                by?: "day" | "product";
                /** @description The first day. Without it, the report begins with the first order. */
                from?: components["parameters"]["FirstDay"];
                /** @description The last day. Without it, the report ends now. */
                to?: components["parameters"]["LastDay"];
                /**
                 * @description The name of the IANA time zone whose days count. Without it, the store's zone.
                 * @example Europe/Berlin
                 */
                zone?: components["parameters"]["Zone"];
                /** @description Selects the rows of these products. Repeat the parameter for each one. */
                product?: components["schemas"]["Name"][];
            };
            header?: {
                /** @description The `ETag` of an earlier response. If nothing has changed, the status is 304. */
                "If-None-Match"?: components["parameters"]["IfNoneMatch"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /**
             * @description All rows in which something was sold, cancelled or refunded, in the order of the day and
             *     then of the code points of the name. There are no pages.
             */
            200: {
                headers: {
                    "Cache-Control": components["headers"]["NoStore"];
                    /** @description Changes with every change of the orders and the checkouts. */
                    ETag: string;
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["SalesRow"][];
                    };
                };
            };
            304: components["responses"]["NotModified"];
            400: components["responses"]["Invalid"];
            410: components["responses"]["DaysArchived"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    getTakings: {
        parameters: {
            query?: {
                /** @description Without it, today. */
                day?: components["schemas"]["Day"];
                /**
                 * @description The name of the IANA time zone whose days count. Without it, the store's zone.
                 * @example Europe/Berlin
                 */
                zone?: components["parameters"]["Zone"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One row for each label of that day, and then one for the shop. */
            200: {
                headers: {
                    "Cache-Control": components["headers"]["NoStore"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Takings"][];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            410: components["responses"]["DaysArchived"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    listBookings: {
        parameters: {
            query?: {
                /** @description The first day. Without it, the report begins with the first order. */
                from?: components["parameters"]["FirstDay"];
                /** @description The last day. Without it, the report ends now. */
                to?: components["parameters"]["LastDay"];
                /**
                 * @description The name of the IANA time zone whose days count. Without it, the store's zone.
                 * @example Europe/Berlin
                 */
                zone?: components["parameters"]["Zone"];
                /** @description The cursor from the `Link` of the previous page. */
                after?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of bookings. */
            200: {
                headers: {
                    "Cache-Control": components["headers"]["NoStore"];
                    Link: components["headers"]["NextPage"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Booking"][];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            /** @description The range reaches into archived orders, or a restore has lost the data that the cursor points to. */
            410: components["responses"]["EventGone"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    getSalesByDay: {
        parameters: {
            query?: {
                /** @description The first day. Without it, the report begins with the first order. */
                from?: components["parameters"]["FirstDay"];
                /** @description The last day. Without it, the report ends now. */
                to?: components["parameters"]["LastDay"];
                /**
                 * @description The name of the IANA time zone whose days count. Without it, the store's zone.
                 * @example Europe/Berlin
                 */
                zone?: components["parameters"]["Zone"];
            };
            header?: {
                /** @description The `ETag` of an earlier response. If nothing has changed, the status is 304. */
                "If-None-Match"?: components["parameters"]["IfNoneMatch"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The days on which something was sold, cancelled or refunded, oldest first. */
            200: {
                headers: {
                    "Cache-Control": components["headers"]["NoStore"];
                    /** @description Changes with every change of the orders and the checkouts. */
                    ETag: string;
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["DaySum"][];
                    };
                };
            };
            304: components["responses"]["NotModified"];
            400: components["responses"]["Invalid"];
            410: components["responses"]["DaysArchived"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    getCluster: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The answers of all nodes, and what follows from them together. */
            200: {
                headers: {
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Cluster"];
                    };
                };
            };
            default: components["responses"]["Error"];
        };
    };
    getStatus: {
        parameters: {
            query?: {
                /** @description Selects the full view, which has further fields. */
                view?: components["parameters"]["View"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The state of the node. */
            200: {
                headers: {
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["NodeStatus"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    streamForPage: {
        parameters: {
            query?: {
                /**
                 * @description The topics, separated by commas. Without it, all topics.
                 * @example products,orders
                 */
                topics?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["Events"];
            400: components["responses"]["Invalid"];
            406: components["responses"]["NotAcceptable"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    findOrders: {
        parameters: {
            query?: {
                /** @description Selects the orders of this product. */
                product?: components["schemas"]["Name"];
                /** @description Selects the orders that took units of this pool, whatever their products use now. */
                pool?: components["schemas"]["Name"];
                /** @description Selects the orders for which staff have yet to pay money back. */
                still_owed?: true;
                /** @description The number of the last order before the page. If the next one is archived, the status is 410. */
                after?: number;
                /** @description The largest number of orders in the page. */
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of orders in the full view. */
            200: {
                headers: {
                    "Cache-Control": components["headers"]["NoStore"];
                    Link: components["headers"]["NextPage"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Order"][];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            410: components["responses"]["Archived"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    getSalesByMinute: {
        parameters: {
            query?: {
                /**
                 * @description Begins with the first order at or after this time, in milliseconds since 1970. If that may
                 *     be an archived one, the status is 410.
                 */
                since_ms?: number;
                /** @description The number of the last order that is not to count. Give this or `since_ms`. */
                after?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The sums of the next orders. */
            200: {
                headers: {
                    "Cache-Control": components["headers"]["NoStore"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        /** SalesByMinute */
                        data: {
                            /** @description The minutes that have orders, oldest first. */
                            minutes: {
                                /**
                                 * Format: date-time
                                 * @description Its beginning, in UTC.
                                 */
                                minute: string;
                                /** Format: int64 */
                                sold: number;
                                revenue: Money;
                            }[];
                            /**
                             * Format: int64
                             * @description The last order that is counted.
                             */
                            after: number;
                            /** @description Whether further orders exist already. */
                            more: boolean;
                        };
                    };
                };
            };
            400: components["responses"]["Invalid"];
            410: components["responses"]["Archived"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    getSeller: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The settings `currency` and `zone`. */
            200: {
                headers: {
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Seller"];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            default: components["responses"]["Error"];
        };
    };
    getAccess: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The client. In a store without certificates, everybody has the role `operate`. */
            200: {
                headers: {
                    "Cache-Control": components["headers"]["NoStore"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        /** Access */
                        data: {
                            /** @description The name of its token or certificate, if it has one. */
                            name?: string;
                            /** @enum {string} */
                            role: "read" | "buy" | "door" | "sell" | "operate";
                        };
                    };
                };
            };
            400: components["responses"]["Invalid"];
            default: components["responses"]["Error"];
        };
    };
    listRestores: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The restores. */
            200: {
                headers: {
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: components["schemas"]["Restore"][];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    listLostPeriods: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The periods. */
            200: {
                headers: {
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        data: {
                            /**
                             * Format: int64
                             * @description The time of the last order or other change that the store has kept. For an accepted loss, the period also has what the store did between its last kept order and the acceptance.
                             */
                            from_ms: number;
                            /**
                             * Format: int64
                             * @description When the restored store began to run or the loss was accepted.
                             */
                            until_ms: number;
                        }[];
                    };
                };
            };
            400: components["responses"]["Invalid"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    streamOrders: {
        parameters: {
            query?: {
                /**
                 * @description The number of the last order that the client has, or -1 for all orders that are not
                 *     archived. Without it, the stream begins with the next new order.
                 */
                after?: number;
                /** @description Selects the full view, which has further fields. */
                view?: components["parameters"]["View"];
            };
            header?: {
                /** @description Takes precedence over `after`. Browsers send it when they reconnect. */
                "Last-Event-ID"?: number;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["Events"];
            400: components["responses"]["Invalid"];
            406: components["responses"]["NotAcceptable"];
            410: components["responses"]["Archived"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    streamEvents: {
        parameters: {
            query?: {
                /**
                 * @description The id of the last event that the client has, or `now` for new events only. Without it, the
                 *     feed begins at the first order that is not archived.
                 */
                after?: components["parameters"]["AfterEvent"];
                /**
                 * @deprecated
                 * @description Has no effect.
                 */
                view?: components["parameters"]["IgnoredView"];
            };
            header?: {
                /** @description Takes precedence over `after`. Browsers send it when they reconnect. */
                "Last-Event-ID"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["Events"];
            400: components["responses"]["Invalid"];
            406: components["responses"]["NotAcceptable"];
            410: components["responses"]["EventGone"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    streamProducts: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["Events"];
            406: components["responses"]["NotAcceptable"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    streamCluster: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["Events"];
            406: components["responses"]["NotAcceptable"];
            503: components["responses"]["Unavailable"];
            default: components["responses"]["Error"];
        };
    };
    getDescription: {
        parameters: {
            query?: never;
            header?: {
                /** @description The `ETag` of an earlier response. If nothing has changed, the status is 304. */
                "If-None-Match"?: components["parameters"]["IfNoneMatch"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description This document. */
            200: {
                headers: {
                    ETag: components["headers"]["ContentTag"];
                    Vary: components["headers"]["VaryByAccept"];
                    "X-Request-Id": components["headers"]["RepeatedRequestId"];
                    [name: string]: unknown;
                };
                content: {
                    "application/yaml": string;
                    "application/json": Record<string, never>;
                };
            };
            304: components["responses"]["NotModified"];
            default: components["responses"]["Error"];
        };
    };
}
