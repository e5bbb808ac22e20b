import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { check, survive } from '#core/index';
import type { AnswerOutcome } from '#core/model/results/outcome';
import type { InputFile } from '#core/workspace/files';
import { runs } from '../../../../../tools/mocha/runs';
import { type Drawn, drawnClusters, ofRole } from './drawn';
import { importedFrom, originalOf } from './files';
import { type Source, sourcesOf } from './printers';

/** Any of the sources in any order. Half of the draws leave out two at most. */
const pastes = drawnClusters.chain((cluster) => {
  const all = sourcesOf(cluster);
  const some = (minLength: number) => fc.shuffledSubarray(all, { minLength });
  return fc.record({ cluster: fc.constant(cluster), sources: fc.oneof(some(1), some(all.length - 2)) });
});

const listsStores = (source: Source) => /display|pods|store|STORE|INFO/.test(source);

/** Undefined where the import is rightly refused. */
function imported(cluster: Drawn, sources: readonly Source[]): readonly InputFile[] | undefined {
  const files = importedFrom(cluster, sources);
  if (typeof files !== 'string') return files;
  // Pods alone do not show that the PD of several namespaces are one cluster.
  const isOpen = cluster.layout === 'namespaces' && !sources.some((source) => /member|health/.test(source));
  assert.match(files, sources.some(listsStores) && isOpen ? /share their PD/ : /no node and no table/);
  return undefined;
}

function outcomeOf(files: readonly InputFile[]): AnswerOutcome {
  const answer = survive(files);
  assert.ok(answer.ok, JSON.stringify(answer));
  return answer.result.outcome;
}

const both = (original: AnswerOutcome, found: AnswerOutcome) =>
  JSON.stringify({ original, found }, undefined, 1);

describe('the round trip of a drawn cluster through the output of its programs', () => {
  it('has no drift, and nothing that its deployer would refuse', () => {
    fc.assert(
      fc.property(pastes, ({ cluster, sources }) => {
        const checked = check(imported(cluster, sources) ?? []);
        const wrong = (checked.ok ? checked.result.files : [])
          .flatMap(({ findings }) => findings)
          .filter(({ code, severity }) =>
            severity === 'error'
              ? /^(?:tiup|operator|plan|yaml)\//.test(code)
              : /^(?:state\/drift|plan\/(?!too-few-nodes))/.test(code),
          );
        assert.deepEqual(
          wrong.map(({ code, message }) => `${code}: ${message}`),
          [],
        );
      }),
      runs(150),
    );
  });

  it('keeps the verdict, or cannot tell, or names what was left out in a condition that differs', () => {
    fc.assert(
      fc.property(pastes, ({ cluster, sources }) => {
        const files = imported(cluster, sources);
        if (files === undefined) return;
        if (!sources.some(listsStores)) return void assert.equal(survive(files).ok, false);
        const [original, found] = [outcomeOf(originalOf(cluster)), outcomeOf(files)];
        if (found.status === original.status || found.status === 'unknown') return;
        const leftOut: string[] = sourcesOf(cluster).filter((source) => !sources.includes(source));
        const statusOf = (name: string) =>
          original.conditions.find(({ what }) => what === name)?.status ?? 'ok';
        const differing = found.conditions.filter(({ what, status }) => status !== statusOf(what));
        // The original may have errors that follow from any fact.
        const named = (differing.length > 0 ? differing : found.conditions).flatMap(({ rests }) => rests);
        assert.ok(
          named.some((source) => leftOut.includes(source)),
          both(original, found),
        );
      }),
      runs(250, 10),
    );
  });

  it('keeps the verdict if nothing is left out', () => {
    // Under TiUP, only a store tells the zone of a machine.
    const isLocated = (cluster: Drawn) => {
      const machines = ofRole(cluster, 'tikv', 'tiflash').map(({ machine }) => machine.name);
      return (
        cluster.platform !== 'tiup' || cluster.nodes.every(({ machine }) => machines.includes(machine.name))
      );
    };
    fc.assert(
      fc.property(drawnClusters.filter(isLocated), (cluster) => {
        const original = outcomeOf(originalOf(cluster));
        const found = outcomeOf(imported(cluster, sourcesOf(cluster)) ?? []);
        assert.equal(found.status, original.status, both(original, found));
      }),
      runs(100, 5),
    );
  });
});
