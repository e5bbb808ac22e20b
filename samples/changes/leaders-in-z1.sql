-- regionwise: base=leaders-in-z1.yaml
CREATE PLACEMENT POLICY near_shop LEADER_CONSTRAINTS = "[+zone=z1]" FOLLOWER_CONSTRAINTS = '{"+zone=z2": 1, "+zone=z3": 1}';
ALTER TABLE shop.orders PLACEMENT POLICY = near_shop;
