# Chooses the next step of upgrade.sh for the masters, or for one pool of workers.
# Input: [StatefulSet list, pod list, the body of /readyz by the name of each master's pod that is ready].
# $begun: whether the script has restarted a pod of this group.
. as [$sets, $pods, $probes]
| ($sets.items | map({key: .metadata.name, value: .status.updateRevision}) | from_entries) as $revisions
| [$pods.items[]
    | .metadata.labels.master as $master
    | ($probes[.metadata.name] // "") as $probe
    | {
        name: .metadata.name,
        uid: .metadata.uid,
        isMaster: ($master != null),
        isEnding: (.metadata.deletionTimestamp != null),
        isOld: (.metadata.labels["controller-revision-hash"] != $revisions[.metadata.ownerReferences[0].name // ""]),
        hasStarted: any(.status.containerStatuses[]?; .started and (.name == "master" or .name == "worker")),
        isReady: (any(.status.conditions[]?; .type == "Ready" and .status == "True") and ($master == null or $probe != "")),
        isLeader: ($probe | contains("[+]leader: \($master)\n"))
      }] as $all
| ($all | map(select(.isOld))) as $old
| ($all | map(select(.isOld | not))) as $new
| ($old | map(select(.hasStarted | not)) | first) as $down
# A pod that is not ready goes first, and the leader goes last.
| ($old | sort_by(.isReady, .isLeader, .name) | first) as $next
| def names: map(.name) | join(", ");
  if any($sets.items[]; .status.observedGeneration != .metadata.generation) then
    "wait Kubernetes has not processed the change yet"
  # A master that is down does not hold up a change that concerns only the workers.
  elif $old == [] and ($begun | not) then "done"
  elif any($all[]; .isEnding) then "wait \($all | map(select(.isEnding)) | names) is stopping"
  elif ($all | length) < ($sets.items | map(.spec.replicas) | add // 0) then "wait a pod has not been created yet"
  # Replacing a pod that does not run costs nothing, and it is how a wrong image or setting is corrected. If the new
  # pods do not start either, an old one that is only restarting must stay, or the quorum would be lost for good.
  elif $down and all($new[]; .hasStarted) then "evict \($down.name) \($down.uid)"
  elif any($new[]; .isReady | not) then "wait \($new | map(select(.isReady | not)) | names) is not ready"
  elif $old == [] then "done"
  else
    # If one of three masters is down and another one stops, there is no quorum.
    ($old | map(select(.isMaster and (.isReady | not) and .name != $next.name))) as $others
    | if $others != [] then "wait \($others | names) is not ready" else "evict \($next.name) \($next.uid)" end
  end
