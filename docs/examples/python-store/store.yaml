# A store as a first course would write it. Grade it with: toyctl grade store.yaml
url: http://127.0.0.1:12803
nodes:
  - name: catalog
    role: catalog
    run: python3 catalog.py
    port: 12801
    env: &ports {CATALOG: 12801, FRONTEND: 12803, REPLICAS: 12802 12804 12805}
  - {name: order-1, role: order, id: 1, run: python3 order.py 1, port: 12802, env: *ports, orders: orders-1.csv}
  - {name: order-2, role: order, id: 2, run: python3 order.py 2, port: 12804, env: *ports, orders: orders-2.csv}
  - {name: order-3, role: order, id: 3, run: python3 order.py 3, port: 12805, env: *ports, orders: orders-3.csv}
  - {name: frontend, role: frontend, run: python3 frontend.py, port: 12803, env: *ports}
