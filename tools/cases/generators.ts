/** Returns a CustomResourceDefinition of 2.2 MB with made-up fields. That of TiDB Operator 1.6 has 2.9 MB. */
function largeCrd(): string {
  const fields = ['image', 'command', 'args', 'workingDir', 'stdin', 'tty'].map(
    (name) => `                  ${name}:\n                    type: string\n`,
  );
  const containers = Array.from(
    { length: 5133 },
    (_, index) =>
      `              c${index + 1}:\n                properties:\n${fields.join('')}                type: object\n`,
  );
  return `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tidbclusters.pingcap.com
spec:
  group: pingcap.com
  names:
    kind: TidbCluster
    plural: tidbclusters
  scope: Namespaced
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
${containers.join('')}            type: object
        type: object
`;
}

/** The large inputs, by the names that `generate` in a `case.json` uses. */
export const generators = { 'large-crd': largeCrd };

export type GeneratorName = keyof typeof generators;
