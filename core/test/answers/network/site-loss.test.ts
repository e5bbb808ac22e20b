import { strict as assert } from 'node:assert';
import { worstSiteLoss } from '#core/answers/network/site-loss';
import { printWait } from '#core/base/units/print';
import { type Sited, sitedCluster } from '../../model/network/sited';

const plan = `workload: { zone: bonn }
network:
  host: 0.001 ms
  links:
    - { between: [bonn, mainz], roundTrip: 4 ms }
    - { between: [bonn, oslo], roundTrip: 40 ms }
    - { between: [mainz, oslo], roundTrip: 44 ms }`;

describe('the worst loss of a site', () => {
  const rows: readonly [string, Sited, string | undefined][] = [
    [
      // The leaders and the application are then in mainz or oslo: (1.5 + 2) × 22 + 44 ms.
      'is that of the leaders’ site, if the other two are far apart',
      {
        sites: ['bonn', 'mainz', 'oslo'],
        plan,
        rules: [
          ['leader', 1, 'bonn'],
          ['voter', 2, 'mainz', 'oslo'],
        ],
      },
      'bonn: 121 ms',
    ],
    ['does not exist with one site', { sites: ['bonn'] }, undefined],
    ['does not exist if each site has half of PD', { sites: ['bonn', 'oslo'] }, undefined],
  ];
  for (const [title, sited, expected] of rows)
    it(title, () => {
      const loss = worstSiteLoss(sitedCluster(sited));
      assert.equal(loss && `${loss.site.name}: ${printWait(loss.writeMs).text}`, expected);
    });
});
