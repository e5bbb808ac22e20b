import { strict as assert } from 'node:assert';
import { calibration } from '#core/engines/formula/generated/calibration';
import { fitTo } from './fit';
import { holdOut } from './held-out';
import { fittedRuns, type Run } from './points';

const runs = fittedRuns();

describe('calibration', () => {
  it('ships the coefficients that the runs give @all', () => {
    const fitted = Object.entries(fitTo(runs).coefficients).map(([name, value]) => [
      name,
      Number(value.toPrecision(3)),
    ]);
    assert.deepEqual(Object.fromEntries(fitted), calibration.coefficients);
  });

  it('predicts a report the same, whatever it measured', () => {
    const tpcc = runs.filter(({ benchmark }) => benchmark === 'tpcc');
    const isJudged = ({ report }: Run) => report === tpcc[0]?.report;
    const predicted = (all: Run[]) =>
      holdOut(all.filter(isJudged), all).map((one) => [one.predicted, one.neighbour]);
    assert.notDeepEqual(predicted(tpcc), []);
    assert.deepEqual(
      predicted(tpcc.map((run) => (isJudged(run) ? { ...run, throughput: 1 } : run))),
      predicted(tpcc),
    );
  });
});
