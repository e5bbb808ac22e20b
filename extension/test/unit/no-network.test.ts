import { strict as assert } from 'node:assert';
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';

/**
 * Matches the ways to reach another machine. `net` is omitted on purpose, because Node opens local pipes with it. A
 * method may be named `fetch`, but the global function must not be called.
 */
const networkAccess =
  /(?<![.\w$]|async )fetch\s*\(|\b(?:globalThis|self|window)\.fetch\b|\bXMLHttpRequest\b|\bWebSocket\s*\(|\bEventSource\s*\(|\bsendBeacon\b|\bimportScripts\s*\(|(?:require\(|from\s+)["'](?:node:)?(?:https?|http2|tls|dgram|dns)["']/;

describe('no network', () => {
  it('uses the network only in the client for `--pd` and `--prometheus`', () => {
    const sources = execFileSync(
      'git',
      ['ls-files', 'core/src', 'server/src', 'extension/src', 'extension/webview'],
      {
        encoding: 'utf8',
      },
    );
    const found = sources
      .split('\n')
      .filter(
        (path) => path.endsWith('.ts') && existsSync(path) && networkAccess.test(readFileSync(path, 'utf8')),
      );
    assert.deepEqual(found, ['server/src/cli/live/client.ts']);
  });

  for (const bundle of ['dist/extension.js', 'dist/server.js', 'dist/index.js']) {
    it(`has no request in ${bundle}, its libraries included`, () => {
      assert.ok(existsSync(bundle), `${bundle} is missing: run \`npm run build\``);
      assert.equal(networkAccess.exec(readFileSync(bundle, 'utf8'))?.[0], undefined);
    });
  }
});
