import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Handler, serve, type TestServer } from '../../import/servers/http';
import { madeUpPd } from '../../import/servers/made-up-pd';
import { Desk } from '../command';
import { runInProcess } from '../in-process';

describe('import of bad input', () => {
  let desk: Desk;
  let server: TestServer | undefined;
  beforeEach(() => {
    desk = new Desk();
  });
  afterEach(() => {
    server?.close();
    desk.clear();
  });
  const run = (line: string, env = {}) => runInProcess({ args: line.split(' '), cwd: desk.folder, env });
  const importFrom = async (flag: string, handler: Handler, env = {}) => {
    server = await serve(handler);
    return run(`import --${flag} ${server.url} --output prod`, env);
  };
  const written = () =>
    readdirSync(desk.folder, { recursive: true, encoding: 'utf8' })
      .filter((path) => /^prod.*\./.test(path))
      .map((path) => readFileSync(join(desk.folder, path), 'utf8'))
      .join();

  // `head` ends the input in case the limit does not.
  for (const [script, cause, tag] of [
    ['yes | head -c 400000000 | regionwise import -', /<stdin> .*\b256 MiB/, ' @all'],
    ['yes | head -c 100000000 | regionwise survive -', /<stdin> .*\b64 MiB/, ''],
    ['regionwise check <(yes | head -c 100000000)', /\b64 MiB/, ' @all'],
    ['ulimit -v 4000000; regionwise import /dev/zero', /zero .*\b256 MiB/, ''],
  ] as const) {
    it(`stops reading in ${script}${tag}`, () => {
      const { code, err } = desk.shell(script, { shell: 'bash' });
      assert.match(err, cause);
      assert.equal(code, 2);
    });
  }

  for (const [name, text, cause, tag] of [
    ['line breaks', () => '\n'.repeat(60e6), /known format/, ' @all'],
    ['one line of commas', () => 'a,'.repeat(5e6), /known format/, ''],
    [
      'line breaks after a table',
      () => `TABLE_NAME,TABLE_ROWS\na,1\n$ ls${'\n'.repeat(13e6)}`,
      /12000000 lines/,
      '',
    ],
  ] as const) {
    it(`refuses a huge file of ${name}${tag}`, async () => {
      desk.write({ huge: text() });
      assert.match((await run('import huge')).err, cause);
    });
  }

  for (const [line, cause] of [
    ['import http://ann:hunter2@127.0.0.1:1', /--pd URL/],
    ['import ann:hunter2@127.0.0.1:1', /--pd URL/],
    ['survive http://ann:hun/ter2@127.0.0.1:1', /http:\/\/\*\*\*@127.0.0.1:1: /],
    ['why a.yaml --format http://127.0.0.1:1?token=hunter2', /token=\*\*\*/],
  ] as const) {
    it(`does not repeat the secret of ${line}`, async () => {
      const { code, err } = await run(line);
      assert.match(err, cause);
      assert.doesNotMatch(err, /ter2/);
      assert.equal(code, 2);
    });
  }

  const token = 'hun/ter+2 ="&';
  for (const echo of [
    encodeURIComponent(token),
    encodeURIComponent(encodeURIComponent(token)).toLowerCase(),
    new URLSearchParams({ token }).toString(),
    JSON.stringify(token).replace('/', '\\/').replace('&', '\\u0026'),
    'hun&#x2F;ter&#43;2 =&quot;&amp;',
  ]) {
    it(`masks a token that a server repeats as ${echo}`, async () => {
      const reply = { status: 500, body: `bad ${echo} here` };
      const { err } = await importFrom('pd', () => reply, { REGIONWISE_PD_TOKEN: token });
      assert.match(err, /500: bad (?:token=|")?\*\*\*"? here/);
    });
  }

  it('writes no password from PD’s replies, live or saved as files', async () => {
    const pd = madeUpPd(4);
    const { code, out, err } = await importFrom('pd', (request, response) => {
      const { body = '' } = pd(request, response) ?? {};
      const own = body
        .replace('{"replication"', '{"pd-server":{"metric-storage":"http://monitor:9090"},"replication"')
        .replaceAll('http://', 'http://ann:hunter2@');
      if (!request.url?.includes('regions')) desk.write({ [`saved/${server?.requests.length}`]: own });
      return { body: own };
    });
    assert.equal(code, 0, err);
    assert.match(out, /survive prod\/topology.yaml$/m);
    const saved = await run('import saved/1 saved/2 saved/3 saved/4 --output prod2 --format json');
    assert.equal(saved.code, 0, saved.err);
    assert.doesNotMatch([out, err, saved.out, saved.err, written()].join(), /hunter2/);
    assert.equal(written().match(/http:\/\/\*\*\*@monitor:9090/g)?.length, 2);
  });

  const counting =
    (count: number): Handler =>
    (request, response) =>
      request.url?.endsWith('regions/count')
        ? { body: `{"count":${count}}` }
        : madeUpPd(1e9)(request, response);
  /** A Prometheus that has the value 1 for all, and these points for a range. */
  const withPoints =
    (points: (start: number) => unknown[]): Handler =>
    ({ url = '' }) => {
      const start = /start=(\d+)/.exec(url)?.[1];
      const value = [0, url.includes('time()') ? '1800000000' : '1'];
      const result = [
        { metric: {}, ...(start === undefined ? { value } : { values: points(Number(start)) }) },
      ];
      return { body: JSON.stringify({ status: 'success', data: { result } }) };
    };
  const faults: readonly (readonly [string, string, Handler, RegExp])[] = [
    ['pd', 'pages that never end', counting(30), /\b30 Regions.* 1060\b/],
    ['pd', 'a count beyond all clusters', counting(1e9), /\b20000000\b/],
    ['pd', 'a reply of 65 MB', () => ({ body: ' '.repeat(65e6) }), /\b64 MB/],
    [
      'prometheus',
      'more points than steps',
      withPoints((start) => Array.from({ length: 30_000 }, (_, at) => [start + at, '1'])),
      /more points/,
    ],
    ['prometheus', 'points of another time', withPoints(() => [[1e300, '1']]), /other times/],
  ];
  for (const [flag, name, handler, cause] of faults) {
    it(`refuses ${name}, and writes nothing`, async () => {
      const { code, err } = await importFrom(flag, handler);
      assert.match(err, cause);
      assert.deepEqual([code, readdirSync(desk.folder)], [2, []]);
    });
  }
});
