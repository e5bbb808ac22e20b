apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: orders-prod
namePrefix: prod-
resources:
  - ../../base
patches:
  - path: sizes.yaml
