import { strict as assert } from 'node:assert';
import { render } from '#core/base';
import { connectionProblem } from '#server/cli/live/client';
import { readEndpoint } from '#server/cli/live/endpoint';
import { messages } from '#server/cli/live/messages';
import { runInProcess } from './in-process';

describe('an error of a live import', () => {
  for (const [code, problem] of [
    ['ECONNREFUSED', 'unreachable'],
    ['EAI_AGAIN', 'unreachable'],
    ['HPE_INVALID_CONSTANT', 'unreachable'],
    ['ERR_SOCKET_CONNECTION_TIMEOUT', 'unreachable'],
    ['DEPTH_ZERO_SELF_SIGNED_CERT', 'tls'],
    ['ERR_OSSL_PEM_NO_START_LINE', 'tls'],
    ['INVALID_CA', 'tls'],
    ['ERR_VM_DYNAMIC_IMPORT_CALLBACK_MISSING', undefined],
    ['ERR_INVALID_ARG_TYPE', undefined],
    ['MODULE_NOT_FOUND', undefined],
    ['Expected a TLS option', undefined],
  ] as const) {
    it(`takes ${code} for ${problem ?? 'an error of the program'}`, () => {
      assert.equal(connectionProblem(code), problem && messages[problem]);
    });
  }
});

// `readEndpoint` only parses, so these addresses are never contacted.
describe('a password or a token', () => {
  const hosts = [
    ...['localhost', 'LOCALHOST', '127.0.0.1', '127.8.9.10', '127.1', '[::1]', '[::ffff:127.0.0.1]'].map(
      (host) => [host, true] as const,
    ),
    ...[
      'pd.invalid',
      'localhost.invalid',
      '127.0.0.1.invalid',
      'my-localhost',
      '192.0.2.127',
      '[2001:db8::1]',
      '[::ffff:192.0.2.1]',
    ].map((host) => [host, false] as const),
  ];
  for (const [host, isLoopback] of hosts)
    it(`goes over http to ${host} ${isLoopback ? 'always' : 'only with the flag'}`, () => {
      for (const [flag, user, variable] of [
        ['pd', '', 'REGIONWISE_PD_TOKEN'],
        ['pd', 'ann@', 'REGIONWISE_PD_PASSWORD'],
        ['prometheus', '', 'REGIONWISE_PROMETHEUS_TOKEN'],
        ['prometheus', 'ann@', 'REGIONWISE_PROMETHEUS_PASSWORD'],
      ] as const) {
        const refusal = (scheme: string, allowsHttp: boolean, secret = 'hunter2') => {
          const read = readEndpoint(
            flag,
            `${scheme}://${user}${host}:2379`,
            { [variable]: secret },
            allowsHttp,
          );
          return 'template' in read ? render(read, 'en') : '';
        };
        assert.deepEqual(
          [refusal('https', false), refusal('http', true), refusal('http', false, '')],
          ['', '', ''],
        );
        const expected = isLoopback ? /^$/ : new RegExp(`^${variable} .*https://.*--allow-http-credentials`);
        for (const scheme of ['http', 'HTTP']) assert.match(refusal(scheme, false), expected);
        assert.doesNotMatch(refusal('http', false), /hunter2/);
      }
    });
});

describe('--allow-http-credentials', () => {
  for (const command of ['import', 'why', 'maintenance --stop zone=z1'])
    it(`lifts the refusal of ${command}`, async () => {
      // A certificate with an http address is refused next, so no run gets as far as a connection.
      const line = `${command} --pd http://pd.invalid --cacert ca.pem`;
      const errorOf = async (text: string) =>
        (await runInProcess({ args: text.split(' '), cwd: '.', env: { REGIONWISE_PD_TOKEN: 'a' } })).err;
      assert.match(await errorOf(line), /would travel unencrypted/);
      assert.match(await errorOf(`${line} --allow-http-credentials`), /Certificates need an address/);
    });
});
