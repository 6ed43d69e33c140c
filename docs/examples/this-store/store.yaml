# This project's store, as the grader sees any other. It needs toyctl on the PATH, and free ports:
#   PATH=$PWD/bin:$PATH toyctl grade docs/examples/this-store/store.yaml
url: http://127.0.0.1:12503
nodes:
  - {name: catalog, role: catalog, run: toyctl --data data run catalog, port: 12501}
  - name: order-1
    role: order
    id: 1
    run: toyctl --data data run order-1
    port: 12502
    orders-command: toyctl --data data order list --replica order-1 --limit 1000 -o csv
  - name: order-2
    role: order
    id: 2
    run: toyctl --data data run order-2
    port: 12504
    orders-command: toyctl --data data order list --replica order-2 --limit 1000 -o csv
  - name: order-3
    role: order
    id: 3
    run: toyctl --data data run order-3
    port: 12505
    orders-command: toyctl --data data order list --replica order-3 --limit 1000 -o csv
  - {name: frontend, role: frontend, run: toyctl --data data run frontend, port: 12503}
