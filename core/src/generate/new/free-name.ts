import { planPath } from '../../workspace/plans';

/** `topology.yaml`, or `topology-2.yaml` and so on: the first that is free together with its plan. */
export function freeName(usual: string, taken: readonly string[]): string {
  const names = new Set(taken.map((name) => name.toLowerCase()));
  const isFree = (name: string) => !names.has(name) && !names.has(planPath(name));
  for (let number = 1; ; number += 1) {
    const name = number === 1 ? usual : usual.replace('.yaml', `-${number}.yaml`);
    if (isFree(name)) return name;
  }
}
