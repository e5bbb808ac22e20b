apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: orders-staging
namePrefix: staging-
resources:
  - ../../base
patches:
  # Staging saves two PD, and so stops if that one fails.
  - target: { kind: TidbCluster }
    patch: |-
      - op: replace
        path: /spec/pd/replicas
        value: 1
