import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { catalogue, rulesWithErrors } from '#core/rules/catalogue';

describe('the rules that are run to count errors', () => {
  it('include every rule whose file names that severity', () => {
    const forgotten = catalogue.filter(
      (rule) =>
        !rulesWithErrors.includes(rule) &&
        readFileSync(`core/src/rules/${rule.code}.ts`, 'utf8').includes("'error'"),
    );
    assert.deepEqual(
      forgotten.map(({ code }) => code),
      [],
    );
  });

  it('place no sample of Regions, except for the size of an outage while nodes are down', () => {
    assert.deepEqual(
      rulesWithErrors.filter(({ usesSample }) => usesSample).map(({ code }) => code),
      ['state/offline-now'],
    );
  });
});
