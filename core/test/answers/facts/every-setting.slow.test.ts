import { strict as assert } from 'node:assert';
import { cached } from '#core/base/collections/maps';
import { configComponents, configKeys } from '#core/input/schemas/config/catalogue';
import { effectOf, type KeyOwner } from '#core/input/schemas/effects/table';
import { resourceControl } from '#core/input/schemas/tiup/map-sections';
import { serverSections } from '#core/input/schemas/tiup/topology';
import { systemVariables } from '#core/input/schemas/variables/catalogue';
import { usualFacts } from './cluster';
import { type Answers, answersFor, read } from './gauges';
import { landingSettings, settingRows, shapingKeys } from './setting-rows';

const allKeys: readonly (readonly [KeyOwner, string])[] = [
  ...configComponents.flatMap((owner) =>
    [...configKeys(owner).values()].map(({ key }) => [owner, key] as const),
  ),
  ...systemVariables().map(({ name }) => ['variable', name] as const),
  ...serverSections.flatMap(({ fields }) => fields.map(({ name }) => ['tiup', name] as const)),
  ...resourceControl.map(({ name }) => ['tiup', `resource_control.${name}`] as const),
];

describe('every setting that is called counted', () => {
  const known = new Map<string, Answers>();
  after(() => known.clear());

  it('has a row', () => {
    const counted = allKeys.flatMap(([owner, key]) =>
      effectOf(owner, key).counted.length > 0 ? `${owner} ${key}` : [],
    );
    assert.deepEqual(
      [...new Set(counted)].filter((name) => !shapingKeys.test(name)).sort(),
      Object.keys(settingRows)
        .map((name) => name.replace(/^\w+_servers /, 'tiup '))
        .sort(),
    );
    assert.deepEqual(
      landingSettings.filter((name) => !(name in settingRows)),
      [],
    );
  });

  for (const [name, [value, way, gauge, { facts: own, beside, layout } = {}]] of Object.entries(settingRows))
    it(`${name} = ${JSON.stringify(value)} ${way} ${gauge}${landingSettings.includes(name) ? '' : ' @all'}`, () => {
      // A simulation moves each Region, so it takes a fraction of the time with so few.
      const facts = { ...usualFacts, ...(!gauge.startsWith('size.') && { 'observed.regions': 300 }), ...own };
      const usual = cached(known, JSON.stringify([facts, beside, layout]), () =>
        answersFor(facts, layout, undefined, beside),
      );
      const was = read(usual, gauge);
      const is = read(answersFor(facts, layout, undefined, { ...beside, [name]: value }), gauge);
      const holds = { raises: is > was, lowers: is < was, moves: is > was || is < was }[way];
      assert.ok(holds, `${gauge} goes from ${was} to ${is}`);
    });
});
