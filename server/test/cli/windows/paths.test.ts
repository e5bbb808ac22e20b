import { strict as assert } from 'node:assert';
import type { CheckResult } from '#core/model';
import { healthy, misspelt } from '../../lsp/topologies';
import { Desk } from '../command';
import { asOnWindows } from './as-on-windows';

const plan =
  'workload: { data: 10 GB, qps: 1000 }\nhardware: { default: { cpu: 16, memory: 64 GiB, disk: 1 TB } }\n';
const scenario = (topology: string) => `topology: ${topology}\nevents:\n  - { at: 0s, fail: zone=z1 }\n`;
const places = ['C/ops', 'D/ops', 'nas/share', 'wsl.localhost/Debian/ops', 'wsl$/Debian/ops'];

describe('paths of Windows', () => {
  let desk: Desk;
  let onWindows: ReturnType<typeof asOnWindows>;
  const run = (...args: string[]) => onWindows({ args, cwd: 'C:\\ops', env: { LC_ALL: 'C' } });

  before(() => {
    desk = new Desk();
    for (const place of places) {
      desk.write({
        [`${place}/prod/topology.yaml`]: healthy,
        [`${place}/prod/topology.plan.yaml`]: plan,
        [`${place}/more/scale.yaml`]:
          '# regionwise: base=..\\prod\\topology.yaml\ntidb_servers: [{ host: 10.9.9.9 }]\n',
        [`${place}/tests/zone.scenario.yaml`]: scenario('..\\prod\\topology.yaml'),
        [`${place}/tests/case.scenario.yaml`]: scenario('..\\Prod\\Topology.yaml'),
        [`${place}/shop/Shop.yaml`]: healthy,
        [`${place}/shop/shop.plan.yaml`]: plan,
        [`${place}/bad/my typo.yaml`]: misspelt,
      });
    }
    onWindows = asOnWindows(desk.folder);
  });
  after(() => desk.clear());

  for (const [path, tier = ''] of [
    ['prod\\topology.yaml'],
    ['PROD\\Topology.YAML'],
    ['prod\\Topology.Plan.yaml', ' @all'],
    ['d:\\ops\\prod\\topology.yaml', ' @all'],
    ['\\\\nas\\share\\prod\\topology.yaml'],
    ['\\\\nas\\share\\prod', ' @all'],
    ['\\\\wsl.localhost\\Debian\\ops\\prod\\topology.yaml', ' @all'],
    ['\\\\wsl$\\Debian\\ops\\prod\\topology.yaml', ' @all'],
    ['prod\\*.yaml'],
    ['\\\\nas\\share\\pr?d\\*.YAML', ' @all'],
  ] as const) {
    it(`size ${path} reads the plan${tier}`, async () => {
      const { out, err } = await run('size', path);
      assert.match(out + err, /^✓ The nodes are enough for today’s workload/);
    });
  }

  for (const [path, paths] of [
    ['tests\\zone.scenario.yaml', ['tests/zone.scenario.yaml']],
    ['tests\\case.scenario.yaml', ['tests/case.scenario.yaml']],
    ['more\\scale.yaml', ['more/scale.yaml', 'prod/topology.plan.yaml']],
    ['\\\\nas\\share\\tests\\zone.scenario.yaml', ['//nas/share/tests/zone.scenario.yaml']],
    ['\\\\nas\\share\\more\\*', ['//nas/share/more/scale.yaml', '//nas/share/prod/topology.plan.yaml']],
    ['shop', ['shop/Shop.yaml', 'shop/shop.plan.yaml']],
    ['*\\topology.*', ['prod/topology.plan.yaml', 'prod/topology.yaml']],
  ] as const) {
    it(`check ${path} finds what the files name`, async () => {
      const { files } = JSON.parse((await run('check', path, '--format', 'json')).out) as CheckResult;
      const lost = files.flatMap(({ findings }) =>
        findings.filter(({ code }) => /^(?:regionwise|scenario)\//.test(code)),
      );
      assert.deepEqual([files.map((file) => file.path), lost], [paths, []]);
    });
  }

  it('says so if a wildcard matches nothing', async () => {
    const { code, err } = await run('check', 'prod\\*.json');
    assert.deepEqual([code, err], [2, 'regionwise: prod\\*.json: no such file or folder\n']);
  });

  for (const [path, uri] of [
    ['bad\\my typo.yaml', 'bad/my%20typo.yaml'],
    ['D:\\ops\\bad\\my typo.yaml', 'file:///D:/ops/bad/my%20typo.yaml'],
    ['\\\\nas\\share\\bad\\my typo.yaml', 'file://nas/share/bad/my%20typo.yaml'],
  ] as const) {
    it(`SARIF names ${path} as ${uri}`, async () => {
      const { out } = await run('check', path, '--format', 'sarif');
      assert.equal(
        JSON.parse(out).runs[0].results[0].locations[0].physicalLocation.artifactLocation.uri,
        uri,
      );
    });
  }
});
