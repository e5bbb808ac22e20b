/** Returns a placement rule of PD for all keys, which keeps `count` replicas on the stores with one of these labels. */
export function rule(role: string, count: number, key: string, values: readonly string[]) {
  return {
    group_id: 'pd',
    id: role,
    start_key: '',
    end_key: '',
    role,
    count,
    label_constraints: [{ key, op: 'in', values }],
  };
}
