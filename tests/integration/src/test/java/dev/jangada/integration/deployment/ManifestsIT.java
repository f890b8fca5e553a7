package dev.jangada.integration.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.jangada.testsupport.Tool;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Validates the Kubernetes manifests with a parser that rejects unknown fields. */
class ManifestsIT {
    private static final Path PLAIN = Path.of("../../docker/kubernetes/jangada.yaml");
    private static final String EVERY_VALUE = "src/test/resources/helm/every-value.yaml";
    private static final Map<String, Class<?>> MODELS = Map.of(
            "v1 ConfigMap", ConfigMap.class,
            "v1 Service", Service.class,
            "v1 ServiceAccount", ServiceAccount.class,
            "v1 PersistentVolumeClaim", PersistentVolumeClaim.class,
            "apps/v1 Deployment", Deployment.class,
            "apps/v1 StatefulSet", StatefulSet.class,
            "autoscaling/v2 HorizontalPodAutoscaler", HorizontalPodAutoscaler.class,
            "policy/v1 PodDisruptionBudget", PodDisruptionBudget.class);
    private static final Set<String> WITHOUT_MODEL = Set.of(
            "batch/v1 Job",
            "keda.sh/v1alpha1 ScaledObject",
            "monitoring.coreos.com/v1 PrometheusRule",
            "monitoring.coreos.com/v1 ServiceMonitor",
            "networking.k8s.io/v1 Ingress",
            "networking.k8s.io/v1 NetworkPolicy",
            "rbac.authorization.k8s.io/v1 Role",
            "rbac.authorization.k8s.io/v1 RoleBinding");

    // By default the models accept unknown fields.
    private static final ObjectMapper STRICT = new YAMLMapper()
            .setAnnotationIntrospector(new JacksonAnnotationIntrospector() {
                @Override
                public Boolean hasAnySetter(Annotated member) {
                    return false;
                }
            });

    @Test
    void everyFieldIsKnownAndAMisspeltOneIsNot() throws IOException {
        String plain = Files.readString(PLAIN);
        assertThat(read(plain)).filteredOn(StatefulSet.class::isInstance).hasSize(4);
        assertThatThrownBy(() -> read(plain.replace("httpGet", "httpGot"))).hasMessageContaining("httpGot");
    }

    @Test
    void plainFileIsTheRenderedChart() throws Exception {
        assertThat(read(Files.readString(PLAIN)))
                .as("run: helm template jangada docker/helm >docker/kubernetes/jangada.yaml")
                .containsExactlyInAnyOrderElementsOf(read(render("")));
    }

    @Test
    void everyValueReachesItsObject() throws Exception {
        String all = helm(0, "--values", EVERY_VALUE);
        assertThat(read(all)).isNotEmpty();
        assertThat(find(all, "StatefulSet", "jangada-m1"))
                .contains("pull-secret", "zone-a", "master-class", "master-note", "on-demand", "master-priority")
                .contains("podAntiAffinity", "nodeAffinity", "DoNotSchedule", "tolerations", "\"team\":\"data\"")
                .contains("--timeout-scale=3", "--snapshot-entries=1000000", "-Xmx3g", "\"cpu\":\"2\"")
                .doesNotContain("ignored", "MaxRAMPercentage", "serviceAccountName", "aws");
        assertThat(find(all, "StatefulSet", "jangada-m2"))
                .contains("other-class")
                .doesNotContain("zone-a");
        assertThat(find(all, "StatefulSet", "jangada-worker"))
                .contains("pull-secret", "serviceAccountName", "volumeClaimTemplates", "500Gi", "worker-class")
                .contains("--disks=/mnt/a,/mnt/b", "--json-logs=true", "hadoop-site", "more-variables", "aws");
        assertThat(find(all, "StatefulSet", "jangada-worker-preemptible"))
                .contains("ephemeral-storage", "sizeLimit", "--json-logs=false", "hadoop-site", "HADOOP_CONF_DIR");
        assertThat(find(all, "ServiceAccount", "jangada-worker")).contains("batch-role");
        assertThat(find(all, "PodDisruptionBudget", "jangada-worker")).contains("\"maxUnavailable\":2");
        assertThat(find(all, "Deployment", "jangada-console")).contains("0.0.0.0:7100", "console.example.org");
        assertThat(find(all, "Ingress", "jangada-console")).contains("console.example.org", "console-tls", "proxy");
        assertThat(find(all, "ServiceMonitor", "jangada-m3")).contains("jangada-prometheus", "main");
        assertThat(find(all, "NetworkPolicy", "jangada")).contains("operations").doesNotContain("7100");
        assertThat(find(all, "PrometheusRule", "jangada"))
                .contains("JangadaNoLeader", "up{job=\\\"jangada\\\",release=")
                .doesNotContainPattern("jangada_\\w++(?!\\{job=[^}]*release=)");
    }

    @Test
    void onlyWorkersWithASandboxAreUnconfined() throws Exception {
        String plain = Files.readString(PLAIN);
        assertThat(find(plain, "StatefulSet", "jangada-worker"))
                .contains(
                        "\"seccompProfile\":{\"type\":\"Unconfined\"}", "\"appArmorProfile\":{\"type\":\"Unconfined\"}")
                .contains("\"runAsNonRoot\":true", "\"drop\":[\"ALL\"]")
                .doesNotContain("hostUsers", "secrets", "apparmor.security");
        assertThat(find(plain, "StatefulSet", "jangada-m1")).contains("RuntimeDefault");
        assertThat(plain).containsOnlyOnce("appArmorProfile").doesNotContain("NetworkPolicy");
        assertThat(render("workers.sandbox=none")).doesNotContain("Unconfined");
    }

    @Test
    void oldKubernetesGetsTheAppArmorProfileAsAnAnnotation() throws Exception {
        String annotation = "\"container.apparmor.security.beta.kubernetes.io/worker\":";
        assertThat(helm(0, "--kube-version", "1.29.9-gke.1"))
                .containsOnlyOnce(annotation + "\"unconfined\"")
                .doesNotContain("appArmorProfile");
        assertThat(helm(0, "--kube-version=1.27.0", "--values=" + EVERY_VALUE))
                .contains(annotation + "\"localhost/jangada-worker\"")
                .doesNotContain("appArmorProfile");
    }

    @Test
    void bothPoolsGetTheSecurityContextsTheSecretsAndTheMetadataPolicy() throws Exception {
        String all = helm(0, "--values", EVERY_VALUE);
        for (String pool : List.of("jangada-worker", "jangada-worker-preemptible")) {
            assertThat(find(all, "StatefulSet", pool))
                    .contains("\"localhostProfile\":\"jangada-worker\"", "\"hostUsers\":false", "Unmasked")
                    .contains("\"runAsUser\":7100", "--secret-dir=/run/jangada-secrets", "ana-secrets", "bo-secrets")
                    .containsPattern("\"/run/jangada-secrets/Bo_2\",\"name\":\"[a-z0-9-]+\",\"readOnly\":true");
            assertThat(find(all, "NetworkPolicy", "jangada-metadata")).contains('"' + pool + '"');
        }
        assertThat(find(all, "StatefulSet", "jangada-worker-preemptible")).contains("\"supplementalGroups\":[44]");
        assertThat(find(all, "StatefulSet", "jangada-m1"))
                .contains("\"fsGroup\":null", "RuntimeDefault")
                .doesNotContain("Unconfined", "hostUsers", "secrets");
        assertThat(find(all, "Deployment", "jangada-console")).doesNotContain("secrets");
        assertThat(find(all, "NetworkPolicy", "jangada-metadata"))
                .contains(
                        "\"0.0.0.0/0\",\"except\":[\"169.254.169.254/32\"",
                        "\"::/0\",\"except\":[\"fd00:ec2::254/128\"")
                .contains("Egress", "namespaceSelector", "\"port\":53");
    }

    @Test
    void unknownKeysAndWrongValuesAreRefused() throws Exception {
        for (String value : List.of(
                "imag=x",
                "workers.disk.clas=x",
                "masters.members.m1.zon=a",
                "workers.disk.kind=ssd",
                "workers.secrets.a/b=x",
                "workers.podSecurityContext.appArmorProfile.type=Localhost")) {
            assertThat(helm(1, "--set", value)).as(value).contains("schema");
        }
        assertThat(helm(1, "--set", "console.ingress.enabled=true")).contains("console.ingress.host");
        assertThat(helm(1, "--set", "workers.securityContext.procMount=Unmasked"))
                .contains("workers.hostUsers=false");
    }

    /** Otherwise a dead master could not be replaced, because the upgrade Job would wait for it. */
    @Test
    void changeOfTheMembersRestartsNoOtherMasterOrWorker() throws Exception {
        String before = render("");
        String after = render("masters.members.m4.join=true");
        for (String name : List.of("jangada-m1", "jangada-worker")) {
            assertThat(find(after, "StatefulSet", name))
                    .isEqualTo(find(before, "StatefulSet", name))
                    .contains("OnDelete");
        }
    }

    @Test
    void chartTakesS3AndAnotherMaster() throws Exception {
        String rendered =
                render("data.storage=,data.s3Secret=aws,masters.members.m3=null,masters.members.m4.join=true");
        assertThat(read(rendered)).noneMatch(PersistentVolumeClaim.class::isInstance);
        assertThat(rendered).contains("aws", "jangada-m4", "--join").doesNotContain("jangada-m3");
    }

    @Test
    void preemptiblePoolScalesFromZeroOnRunnableTasks() throws Exception {
        String pool = "preemptible.max=50,preemptible.prometheus=http://p:9090,preemptible.nodeSelector.kind=spot";
        String mixed = render(pool);
        assertThat(read(mixed)).filteredOn(StatefulSet.class::isInstance).hasSize(5);
        assertThat(mixed)
                .containsOnlyOnce("--preemptible=true")
                .containsOnlyOnce("spot")
                .contains("minReplicaCount: 0", "jangada_tasks_runnable", "- 4, 0)");

        String alone = render(pool + ",workers.max=0");
        assertThat(read(alone))
                .noneMatch(HorizontalPodAutoscaler.class::isInstance)
                .filteredOn(StatefulSet.class::isInstance)
                .hasSize(4);
        assertThat(alone).contains("- 0, 0)");
    }

    private static List<Object> read(String documents) throws IOException {
        List<Object> objects = new ArrayList<>();
        for (String document : documents.split("(?m)^---$")) {
            if (!document.isBlank()) {
                var tree = STRICT.readTree(document);
                String kind = tree.path("apiVersion").asText() + " "
                        + tree.path("kind").asText();
                objects.add(
                        WITHOUT_MODEL.contains(kind)
                                ? tree
                                : STRICT.treeToValue(tree, requireNonNull(MODELS.get(kind), kind)));
            }
        }
        return objects;
    }

    /** Returns one object as JSON. */
    private static String find(String documents, String kind, String name) throws IOException {
        for (String document : documents.split("(?m)^---$")) {
            JsonNode tree = STRICT.readTree(document);
            if (tree.path("kind").asText().equals(kind)
                    && tree.at("/metadata/name").asText().equals(name)) {
                return tree.toString();
            }
        }
        throw new AssertionError("there is no " + kind + " " + name);
    }

    private static String render(String values) throws IOException, InterruptedException {
        return helm(0, "--set", values);
    }

    /** Renders the chart. Returns the objects, or the errors if it is expected to fail. */
    private static String helm(int exitCode, String option, String value) throws IOException, InterruptedException {
        Process helm = new ProcessBuilder(
                        Tool.HELM.require().toString(), "template", "jangada", "../../docker/helm", option, value)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectErrorStream(exitCode != 0)
                .start();
        String rendered = new String(helm.getInputStream().readAllBytes(), UTF_8);
        assertThat(helm.waitFor()).isEqualTo(exitCode);
        return rendered;
    }
}
