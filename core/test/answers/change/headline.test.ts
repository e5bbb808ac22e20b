import { strict as assert } from 'node:assert';
import { change } from '#core/commands/change';
import { adding, base } from './table';
import { inputFiles } from './written';

const grafana = adding('grafana_servers', 'host: 10.0.9.1');
const prometheus = (fields = '', text = base) =>
  adding('monitoring_servers', `{ host: 10.0.9.1${fields} }`, text);

describe('the headline of a change says whose data is deleted', () => {
  for (const [today, wanted, says] of [
    [grafana, base, /; step 1 deletes data of Grafana\b/],
    [prometheus(), prometheus(', storage_retention: 7d'), /; step 1 deletes data of Prometheus\b/],
    [prometheus('', grafana), base, /; steps 1\D+2 delete data of (?=.*Grafana)(?=.*Prometheus)/],
  ] as const)
    it(says.source, () => {
      const answer = change({ today: inputFiles(today), wanted: inputFiles(wanted) }, { language: 'en' });
      assert.ok(answer.ok);
      assert.match(answer.result.outcome.headline, says);
    });
});
