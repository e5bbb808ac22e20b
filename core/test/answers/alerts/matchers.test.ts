import { strict as assert } from 'node:assert';
import { printMatchers, readMatchers } from '../../../src/answers/alerts/matchers';
import { render } from '../../../src/base/messages/message';

describe('--selector', () => {
  for (const [text, expected] of [
    ['a="b"', 'a="b"'],
    ['a=prod-orders,b!=c', 'a="prod-orders",b!="c"'],
    [` { a = 'b c', d=~"e|f.*", } `, 'a="b c",d=~"e|f.*"'],
    ['a="b,\\"}"', 'a="b,\\"}"'],
    ['a!~10\\.0\\..*', 'a!~"10\\\\.0\\\\..*"'],
  ] as const)
    it(`reads ${text}`, () => {
      const read = readMatchers([text]);
      assert.equal(read.ok && printMatchers(read.result), expected);
    });

  for (const [texts, reason] of [
    [
      ['', '{}', 'orders', 'a=', 'a=~', 'a==b', 'a="b', 'a=b c=d', 'a-b=c', 'a="\\q"', 'a="b"} or up{'],
      /Cannot read/,
    ],
    [['type=x', '__name__=up'], /cannot use the label/],
    [['a=b,a=c'], /two values/],
    [['a=~*b', 'a=~"(b"', 'a=~"(?!b)"', 'a=~(b)\\1', 'a=~"b{2000}"', 'a=~[]'], /regular expressions/],
  ] as const)
    for (const text of texts)
      it(`refuses '${text}' with an example`, () => {
        const read = readMatchers([text]);
        const problem = read.ok ? '' : render(read.problem, 'en');
        assert.match(problem, reason);
        assert.match(problem, /'\w+=~?".+"'\.$/);
      });
});
