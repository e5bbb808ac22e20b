import { assertStarts, written } from './on-pools';

describe('the node pools of `new`', () => {
  it('start all Pods on up to 30 machines in up to 4 zones', () => {
    for (let zones = 1; zones <= 4; zones++)
      for (let machines = zones; machines <= 30; machines++) {
        const { file, pools } = written(machines, zones);
        assertStarts([file], pools);
      }
  });
});
