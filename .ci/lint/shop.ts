// A client of the API as its users write one. check.py generates api.ts from openapi.yaml, and
// compiles this file against it. Nothing runs it.

import createClient from 'openapi-fetch';
import type {components, paths} from './node_modules/.cache/api';

const store = createClient<paths>({baseUrl: 'http://127.0.0.1:12503'});

export async function buy(name: string, key: string): Promise<number> {
  const {data, error} = await store.POST('/orders', {
    params: {header: {'Idempotency-Key': key}},
    body: {name, quantity: 1},
  });
  if (error) {
    throw new Error(`${error.error.code}: ${error.error.message}`);
  }
  return data.data.order_number;
}

export async function checkOut(name: string): Promise<number | string[]> {
  const created = await store.POST('/checkouts', {body: {lines: [{name, quantity: 1}]}});
  if (created.error) {
    const {reason, lines = []} = created.error.error;
    return reason === 'out_of_stock' ? lines.map((line) => line.name) : [];
  }
  const path = {id: created.data.data.id};
  const {data} = await store.POST('/checkouts/{id}/confirm', {params: {path}, body: {}});
  return data?.data.total ?? 0;
}

export async function restock(name: string): Promise<number | undefined> {
  const {data} = await store.POST('/product-changes', {
    body: {user: 'ada', changes: [{action: 'restock', name, quantity: 5}]},
  });
  return data?.data[0]?.quantity;
}

export async function observe(): Promise<[boolean?, unknown?]> {
  const cluster = (await store.GET('/cluster')).data?.data;
  return [cluster?.verdict.can_buy, cluster?.nodes[0]?.status?.details.engine];
}

function totalOf(event: components['schemas']['FeedEvent']): number {
  switch (event.type) {
    case 'order.placed':
      return event.data.quantity * (event.data.unit_price ?? 0);
    case 'order.cancelled':
      return -event.data.remaining;
    case 'pool.drawn':
      return 0;
    default:
      return event.data.total;
  }
}

type StreamEvent = paths['/streams/orders']['get']['responses'][200]['content']['text/event-stream'];

export function describe(event: StreamEvent): string {
  switch (event.event) {
    case 'order':
      // @ts-expect-error The name of an event selects the type of its data.
      void event.data.products;
      return `${event.data.quantity} ${event.data.name}`;
    case 'products':
      return event.data.products.map(({name, version}) => `${name} ${version}`).join();
    case 'order.placed':
      return totalOf(event.data).toFixed(2);
    case 'end':
      return event.data.message;
    default:
      return event.event;
  }
}
