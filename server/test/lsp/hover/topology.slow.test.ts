import { strict as assert } from 'node:assert';
import type { Hover, MarkupContent } from 'vscode-languageserver';
import { LanguageClient } from '../language-client';
import { healthy } from '../topologies';

describe('language server: hover in a topology', () => {
  let client: LanguageClient;

  before(async () => {
    client = await LanguageClient.ready();
  });

  after(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });

  const hover = async (text: string, what: string): Promise<string> => {
    const uri = client.open(text);
    const position = client.position(uri, what);
    const answer = await client.ask<Hover | null>('textDocument/hover', uri, { position });
    return answer === null ? '' : JSON.stringify(answer.contents);
  };

  it('says what a setting does, which value applies and whether it can be changed', async () => {
    const text = `global:\n  data_dir: /data\n${healthy}`.replace(
      '10.1.1.11\n',
      '10.1.1.11\n    data_dir: /own\n',
    );
    assert.match(
      await hover(text, 'data_dir: /data'),
      /\*\*data_dir\*\* — With an absolute path .*fixed after the deployment/,
    );
    assert.match(await hover(text, 'data_dir: /own'), /Where the data goes.*here `\/own`/);
    assert.match(await hover(healthy, 'host: 10.1.1.11'), /required · fixed after the deployment · here/);
  });

  it('shows the names of a file as text, whatever Markdown is in them', async () => {
    const name = '"`` ![x](https://example.com/x) ` <img src=x> `![x](y)"';
    const text = `# regionwise: version=v8.5.2
server_configs:
  pd: { replication.location-labels: [${name}, host], replication.isolation-level: ${name} }
  tikv: { log.level: ${name} }
pd_servers: [{ host: 10.0.0.1, name: ${name} }]
tidb_servers: [{ host: ${name} }]
tikv_servers:
${[1, 2, 3].map((n) => `  - { host: 10.0.0.${n}, config: { server.labels: { ${name}: ${name}, host: h${n} } } }`).join('\n')}
`;
    const uri = client.open(text);
    const shown: string[] = [];
    for (const [line, said] of text.split('\n').entries())
      for (const { index: character } of said.matchAll(/[\w.-]+:|!/g)) {
        const answer = await client.ask<Hover | null>('textDocument/hover', uri, {
          position: { line, character },
        });
        if (answer !== null) shown.push((answer.contents as MarkupContent).value);
      }
    assert.ok(shown.filter((one) => one.includes('example.com')).length > 10);
    // Markdown reads escapes and code spans from left to right. What is left over is markup.
    const markup = shown
      .flatMap((one) => one.split('\n'))
      .map((line) => line.replace(/\\.|(`+)(?!`).*?(?<!`)\1(?!`)/g, ''));
    assert.deepEqual([...new Set(markup.filter((line) => /\[x\]|<img|`/.test(line)))], []);
  });

  it('never shows a password, and shows nothing for unknown keys', async () => {
    const grafana = `${healthy}grafana_servers:\n  - host: 10.1.1.9\n    password: s3cret\n`;
    const said = await hover(grafana, 'password');
    assert.match(said, /administrator/);
    assert.doesNotMatch(said, /s3cret/);
    assert.match(await hover(healthy, 'server.labels'), /labels of the store.*restart of TiKV/);
    assert.equal(await hover(`global:\n  custom: { anything: 1 }\n${healthy}`, 'anything'), '');
  });
});
