import { strict as assert } from 'node:assert';
import { readAddressList } from '#core/generate/edit-forms/address-list';

/** `~` stands for `10.1.1.`. Returns the addresses, or the word for which the list is refused. */
function read(text: string): string {
  const list = readAddressList(text.replaceAll('~', '10.1.1.'));
  const answer = list.ok
    ? list.result.map(({ address }) => address).join(' ')
    : `not ${list.problem.args.word}`;
  return answer.replaceAll('10.1.1.', '~');
}

describe('a pasted list of addresses', () => {
  for (const text of [
    '~14\r\n~15\r\n\r\n~16\r\n',
    '~14 ~15\t~16',
    '~14，~15、 ~16;',
    '["~14", "~15", "~16"]',
    '~14, 15, 16',
    '~14-16',
    '~14-~15\n~16',
    '1. ~14\n2. ~15\n3. ~16',
    '1、~14\n2、~15\n3、~16',
    '1\t~14\n2\t~15\n3\t~16',
    '  - host: ~14\n  - host: ~15\n  - host: ~16',
    'IP\n~14\n~15\n~16',
    'IP地址\n~14\n~15\n~16',
    '~14 kv14\n~15 kv15\n~16 kv16',
    '| Name | Address |\n|---|---|\n| kv14 | ~14 |\n| kv15 | ~15 |\n| kv16 | ~16 |',
  ])
    it(`has three machines in ${JSON.stringify(text)}`, () => assert.equal(read(text), '~14 ~15 ~16'));

  for (const [text, expected] of [
    ['kv1, kv2 kv3', 'kv1 kv2 kv3'],
    ['Hostname\n1. kv1\n2. kv2', 'kv1 kv2'],
    ['fd00::1 kv1\nfd00::2 kv2', 'fd00::1 fd00::2'],
    ['~14, 16, 64', 'not 16'],
    ['~14, 15\n~24, 26', 'not 26'],
    ['~15\t16\n~31\t32', '~15 ~31'],
    ['ip,cores\n~15,16\n~31,32', '~15 ~31'],
    ['~14 kv15', 'not kv15'],
    ['~14, kv15\n~16, kv17', 'not kv15'],
    ['~14\nkv15\n~16', 'not kv15'],
    ['alpha\n~15\n~16', 'not alpha'],
    ['~14 kv14\nkv15\n~16 kv16', 'not kv15'],
    ['~14\n10.1.15\n~16', 'not 10.1.15'],
    ['~14:22\n~15:22', 'not ~14:22'],
    ['~16-14', 'not ~16-14'],
    ['kv1 fra1\nkv2 fra2', 'not fra1'],
    ['fra1:\nkv1\nkv2', 'not fra1:'],
  ] as const)
    it(`gives “${expected}” for ${JSON.stringify(text)}`, () => assert.equal(read(text), expected));
});
