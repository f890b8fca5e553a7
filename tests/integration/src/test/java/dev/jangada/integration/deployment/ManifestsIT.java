package dev.jangada.integration.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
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
import org.junit.jupiter.api.Test;

/** Validates the Kubernetes manifests with a parser that rejects unknown fields. */
class ManifestsIT {
    private static final Path PLAIN = Path.of("../../docker/kubernetes/jangada.yaml");
    private static final Map<String, Class<?>> MODELS = Map.of(
            "v1 Service", Service.class,
            "v1 PersistentVolumeClaim", PersistentVolumeClaim.class,
            "apps/v1 Deployment", Deployment.class,
            "apps/v1 StatefulSet", StatefulSet.class,
            "autoscaling/v2 HorizontalPodAutoscaler", HorizontalPodAutoscaler.class,
            "keda.sh/v1alpha1 ScaledObject", JsonNode.class,
            "policy/v1 PodDisruptionBudget", PodDisruptionBudget.class);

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
        assertThat(read(plain)).filteredOn(StatefulSet.class::isInstance).hasSize(3);
        assertThatThrownBy(() -> read(plain.replace("httpGet", "httpGot"))).hasMessageContaining("httpGot");
    }

    @Test
    void plainFileIsTheRenderedChart() throws Exception {
        assertThat(read(Files.readString(PLAIN))).containsExactlyInAnyOrderElementsOf(read(render("")));
    }

    @Test
    void chartTakesS3AndAnotherMaster() throws Exception {
        String rendered =
                render("data.storage=,data.s3Secret=aws,masters.members.m3=null,masters.members.m4.join=true");
        assertThat(read(rendered)).noneMatch(PersistentVolumeClaim.class::isInstance);
        assertThat(rendered).contains("name: aws", "jangada-m4", "--join").doesNotContain("jangada-m3");
    }

    @Test
    void preemptiblePoolScalesFromZeroOnRunnableTasks() throws Exception {
        String pool = "preemptible.max=50,preemptible.prometheus=http://p:9090,preemptible.nodeSelector.kind=spot";
        String mixed = render(pool);
        assertThat(read(mixed)).filteredOn(Deployment.class::isInstance).hasSize(3);
        assertThat(mixed)
                .containsOnlyOnce("JANGADA_PREEMPTIBLE")
                .containsOnlyOnce("spot")
                .contains("minReplicaCount: 0", "jangada_tasks_runnable", "- 4, 0)");

        String alone = render(pool + ",workers.max=0");
        assertThat(read(alone))
                .noneMatch(HorizontalPodAutoscaler.class::isInstance)
                .filteredOn(Deployment.class::isInstance)
                .hasSize(2);
        assertThat(alone).contains("- 0, 0)");
    }

    private static List<Object> read(String documents) throws IOException {
        List<Object> objects = new ArrayList<>();
        for (String document : documents.split("(?m)^---$")) {
            if (!document.isBlank()) {
                var tree = STRICT.readTree(document);
                String kind = tree.path("apiVersion").asText() + " "
                        + tree.path("kind").asText();
                objects.add(STRICT.treeToValue(tree, requireNonNull(MODELS.get(kind), kind)));
            }
        }
        return objects;
    }

    private static String render(String values) throws IOException, InterruptedException {
        Process helm;
        try {
            helm = new ProcessBuilder("helm", "template", "jangada", "../../docker/helm", "--set", values)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        } catch (IOException e) {
            System.err.println("SKIPPED: the chart is not rendered: " + e.getMessage());
            return abort("helm is not installed");
        }
        String rendered = new String(helm.getInputStream().readAllBytes(), UTF_8);
        assertThat(helm.waitFor()).isZero();
        return rendered;
    }
}
