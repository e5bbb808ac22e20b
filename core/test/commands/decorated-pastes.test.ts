import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { check, why } from '#core/index';
import { looksPasted, readPasted } from '#core/input/import/read';
import { box, display, instances, pods, stores, tsv, vertical } from '../input/import/pasted-texts';

const json = (...addresses: string[]) => {
  const list = addresses.map((address, index) => ({ store: { id: index + 1, address, state_name: 'Up' } }));
  return `${JSON.stringify({ count: list.length, stores: list }, undefined, 2)}\n`;
};
const outputs = {
  'pd-ctl': json('a:20160', 'b:20160', 'c:20160'),
  display: display(instances),
  box: box(stores),
  vertical: vertical(stores),
  tabs: tsv(stores),
  pods: pods(...['pd-0', 'pd-1', 'pd-2', 'tikv-0', 'tikv-1', 'tikv-2'].map((name) => [`db-${name}`])),
};
const prefixed = (prefix: string) => (text: string) => text.replace(/^(?=.)/gm, prefix);
const decorations: Record<string, (text: string) => string> = {
  'one space': (text) => ` ${text}`,
  'a tab': prefixed('\t'),
  'a sentence': (text) => `Hello,\n\n${prefixed('    ')(text)}\nWhat is wrong?\n`,
  'a word and a prompt': (text) => `Output:\n${prefixed('  ')(`$ ./list\n${text}`)}`,
  fences: (text) => `See:\n\`\`\`text\n${text}\`\`\`\n`,
  'fences of a chat': (text) => `\`\`\`${text.trimEnd()}\`\`\`\n`,
  'fences in a list': (text) => `1. We ran this\n${prefixed('   ')(`~~~\n${text}~~~\n`)}`,
  quotes: (text) => `Li wrote:\n${prefixed('> ')(text)}`,
  'quoted indentation': (text) => prefixed('>> ')(`The stores:\n${prefixed('    ')(text)}`),
  'times of CI': prefixed('2026-12-31T15:44:37.1561340Z '),
  'times of a terminal': prefixed('[15:44:37] '),
  'times of the journal': prefixed('Dec 31 15:44:37 ops sh[41]: '),
  'quoted times': prefixed('> [2026/12/31 15:44:37.156 +08:00] '),
};
/** Returns what is read of a text, without the indentation within JSON. */
const content = (text: string) => JSON.stringify(readPasted(text)).replace(/\\n */g, '');
const says = (text: string) => {
  const answer = why([{ path: '<stdin>', text }]);
  return answer.ok ? JSON.stringify(answer.result) : render(answer.problem, 'en');
};

describe('a decorated paste', () => {
  for (const [kind, text] of Object.entries(outputs)) {
    for (const [name, decorate] of Object.entries(decorations))
      it(`reads ${kind} with ${name} like the clean output`, () => {
        assert.ok(readPasted(text)?.ok);
        assert.equal(content(decorate(text)), content(text));
      });
    it(`says that ${kind} lacks its first lines`, () => {
      for (const count of kind === 'display' ? [4, 6] : [2])
        assert.match(says(text.split('\n').slice(count).join('\n')), /Copy (all of )?it again/);
    });
  }

  const equalRows = stores.map((row) => row.map((cell) => cell.replace(/^[ab]:/, 'x.x.x.x:')));
  const refused =
    '$ pd-ctl store\nFailed to get store: dial tcp 10.0.0.1:2379: connect: connection refused\n';
  for (const [name, text, expected] of [
    ['an unreachable PD', refused, /Line 2 is an error.*connection refused/],
    ['an error beside output', refused + outputs.box, /"warnings".*connection refused/],
    ['an error of SQL', 'mysql> select 1;\nERROR 1045 (28000): Access denied\n', /Line 2 is an error/],
    ['an unknown command', '[tidb@ops ~]$ uptime\n up: 3 days: ok\n', /no output that Regionwise knows/],
    ['an unknown prefix', prefixed('pd-0 | ')(outputs['pd-ctl']), /other text stands before/],
    ['equal masks in JSON', json('*.*.*.*:20160', '*.*.*.*:20160'), /^\{.*each store’s ID/],
    ['equal masks in a box', box(equalRows), /^\{.*each store’s ID/],
    ['equal masks in \\G', vertical(equalRows), /^\{.*each store’s ID/],
    ['equal masks with two ports', json('***:20160', '***:20160', '***:20161'), /cannot be told apart/],
    [
      'equal masks without IDs',
      display([...instances, ...instances.slice(3)]).replaceAll('b:', '*:'),
      /cannot be told apart/,
    ],
  ] as const)
    it(`names ${name}`, () => assert.match(says(text), expected));

  for (const mask of ['10.***.1.', '**.**.1.', '10.xx.1.', '<ip>', '10.#.#.', '10.?.1.'])
    it(`finds no error in addresses masked as ${mask}`, () => {
      const text = json(...[1, 2, 3].map((host) => `${mask}${host}:20160`));
      assert.match(says(text), /^\{(?!.*(TiUP refuses|"errors"))/);
      assert.doesNotMatch(JSON.stringify(check([{ path: 'a.txt', text }])), /"(tiup|yaml)\//);
    });

  for (const [name, text] of Object.entries({
    'a block scalar': `fixture: |\n${prefixed('  ')(outputs['pd-ctl'])}`,
    'a nested block scalar': `data:\n  list: >-\n${prefixed('    ')(outputs.box)}`,
    'a flow map': 'job:\n  {\n    "schedule": "daily"\n  }\n',
    'a flow list': 'groups:\n  [\n    {"rules": []}\n  ]\n',
    'a comment': prefixed('# ')(outputs['pd-ctl']),
    'a key named Error': 'texts:\n  Error: Something went wrong\n',
  }))
    it(`does not take YAML with ${name} for a paste`, () => assert.equal(looksPasted(text), false));
});
