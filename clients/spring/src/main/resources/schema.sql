-- One row for each sale and each refund. A refund has negative units and a negative amount.
CREATE TABLE booking (
  position BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  event VARCHAR(200) NOT NULL UNIQUE,
  product VARCHAR(200) NOT NULL,
  units INTEGER NOT NULL,
  amount DECIMAL(19, 2) NOT NULL
);
