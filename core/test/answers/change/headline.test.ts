import { strict as assert } from 'node:assert';
import { change } from '#core/index';
import { adding, base } from './table';
import { inputFiles } from './written';

const grafana = adding('grafana_servers', 'host: 10.0.9.1');
const prometheus = (fields = '', text = base) =>
  adding('monitoring_servers', `{ host: 10.0.9.1${fields} }`, text);

describe('the reason of a change says whose data is deleted', () => {
  for (const [today, wanted, says] of [
    [grafana, base, /^Step 1 deletes data of Grafana\b/],
    [prometheus(), prometheus(', storage_retention: 7d'), /^Step 1 deletes data of Prometheus\b/],
    [prometheus('', grafana), base, /^Steps 1\D+2 delete data of (?=.*Grafana)(?=.*Prometheus)/],
  ] as const)
    it(says.source, () => {
      const answer = change(inputFiles(today), inputFiles(wanted));
      assert.ok(answer.ok);
      assert.match(answer.result.outcome.reason ?? '', says);
    });
});
