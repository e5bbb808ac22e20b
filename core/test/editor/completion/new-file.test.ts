import { strict as assert } from 'node:assert';
import { starterTopologyCompletions } from '#core/editor/completion/whole-topologies';
import { looksLikeNewTopology } from '#core/editor/context/context-at';
import { survive } from '#core/index';

describe('completion in a new file of any name', () => {
  const rows = [
    ['', true],
    ['# ours\n---\np', true],
    ['tikv_s', true],
    ['pd_servers:\n  ', true],
    ['global:\n  user: tidb\nserver_c', true],
    ['global:\n  scrape_interval: 15s\n', false],
    ['services:\np', false],
    ['- hosts: all\n', false],
    ['s', false],
  ] as const;
  for (const [text, isOffered] of rows)
    it(`offers ${isOffered ? 'the' : 'no'} sections in ${JSON.stringify(text)}`, () => {
      assert.equal(looksLikeNewTopology('db.yaml', text), isOffered);
    });

  it('offers topologies that survive what they promise, without a plan file', () => {
    const headlines = starterTopologyCompletions('db.yaml', '', 0, 'en').map(({ newText }) => {
      const filled = newText.replace(/\$\{\d+:([^}]+)\}/g, '$1').replaceAll('\\', '');
      const answer = survive([{ path: 'db.yaml', text: filled }], { language: 'en' });
      return answer.ok && answer.result.outcome.headline;
    });
    assert.deepEqual(
      headlines,
      ['host', 'zone', 'zone', 'zone'].map((level) => `Survives the loss of any one ${level}`),
    );
  });
});
