import { toEnd } from '#core/base/steps';
import { designing } from '#core/generate/design/design';
import type { Figure } from './figures';

/** 400 kinds. The prices are made up: they grow with the hardware, and no two are in proportion. */
function catalogue(): string {
  const kinds = [4, 8, 12, 16, 24, 32, 48, 64, 96, 128].flatMap((cpu) =>
    [2, 3, 4, 8].flatMap((perCore) =>
      [0.25, 0.5, 0.75, 1, 1.5, 2, 2.5, 3, 3.5, 4].map((disk) => ({ cpu, memory: cpu * perCore, disk })),
    ),
  );
  const lines = kinds.map(({ cpu, memory, disk }, at) => {
    const price = (cpu * 0.03 + memory * 0.004 + disk * 0.15) * (1 + ((at * 37) % 20) / 100);
    return `  - { name: m${at}, cpu: ${cpu}, memory: ${memory} GiB, disk: ${disk} TB, price: ${price.toFixed(3)} USD/h }`;
  });
  return `catalogue:\n${lines.join('\n')}\n`;
}

/** Processor time of `design`, with the futures, checks and simulations of all designs. */
export function measureDesign(): Figure[] {
  const workloads = [
    ['100 GB', '5k'],
    ['8 TB', '40k'],
    // One PD leader gives too few timestamps for a million.
    ['1 PB', '800k'],
  ];
  let most = 0;
  const times = workloads.map(([data, qps]): Figure => {
    const start = process.cpuUsage();
    const steps = designing(
      { path: 'shop.plan.yaml', text: catalogue() },
      { language: 'en', flags: { data, qps, survive: 'zone' } },
    );
    const answer = toEnd(steps, () => {
      most = Math.max(most, process.memoryUsage.rss());
    });
    if (!answer.ok || !answer.result.result.ok) throw new Error(`no design for ${data}`);
    const { user, system } = process.cpuUsage(start);
    const name = `design for ${data} from 400 kinds of machine`;
    return { name, unit: 'ms', aim: 2000, values: [(user + system) / 1000] };
  });
  return [
    ...times,
    { name: 'memory of the process at the most in them', unit: 'MiB', aim: 286, values: [most / 2 ** 20] },
  ];
}
