package io.stackctl.cli.listing;

import io.stackctl.inspect.SpecDetails;
import io.stackctl.template.Shape;
import io.stackctl.template.Shape.Struct;
import java.util.Objects;

/**
 * All fields that Docker Engine API objects can have, plus stackctl's own. An {@code inspect --format} template may use
 * any of them, even if the inspected object lacks the field.
 */
public final class Shapes {
    private static final Struct OPTIONS = struct().texts("Name").dictionaries("Options");
    private static final Struct VERSION = struct().wholes("Index");

    private static final Struct TEMPLATE = fieldShape(SpecDetails.SHAPE, "TaskTemplate");
    private static final Struct ENDPOINT = fieldShape(SpecDetails.SHAPE, "EndpointSpec");
    private static final Struct PORT = fieldShape(ENDPOINT, "Ports");
    private static final Struct PLATFORM = fieldShape(fieldShape(TEMPLATE, "Placement"), "Platforms");
    private static final Struct RESERVATIONS = fieldShape(fieldShape(TEMPLATE, "Resources"), "Reservations");

    public static final Struct SERVICE = storedObject()
            .with(SpecDetails.SHAPE, "Spec", "PreviousSpec")
            .with(
                    struct().with(ENDPOINT, "Spec")
                            .several("Ports", PORT)
                            .several("VirtualIPs", struct().texts("NetworkID", "Addr")),
                    "Endpoint")
            .with(struct().texts("State", "StartedAt", "CompletedAt", "Message"), "UpdateStatus")
            .with(struct().wholes("RunningTasks", "DesiredTasks", "CompletedTasks"), "ServiceStatus")
            .with(struct().with(VERSION, "JobIteration").texts("LastExecution"), "JobStatus");

    private static final Struct IPAM_OPTIONS =
            struct().with(OPTIONS, "Driver").several("Configs", struct().texts("Subnet", "Range", "Gateway"));

    private static final Struct ATTACHED_NETWORK = storedObject()
            .with(
                    struct().texts("Name")
                            .dictionaries("Labels")
                            .with(OPTIONS, "DriverConfiguration")
                            .flags("Internal", "Attachable", "Ingress")
                            .texts("Scope")
                            .with(IPAM_OPTIONS, "IPAMOptions"),
                    "Spec")
            .with(OPTIONS, "DriverState")
            .with(IPAM_OPTIONS, "IPAMOptions");

    private static final Struct TASK_STATUS = struct().texts("Timestamp", "State", "Message", "Err")
            .with(struct().texts("ContainerID").wholes("PID", "ExitCode"), "ContainerStatus")
            .with(struct().several("Ports", PORT), "PortStatus")
            .lists("Warnings");

    public static final Struct TASK = storedObject()
            .dictionaries("Labels")
            .with(TEMPLATE, "Spec")
            .texts("ServiceID")
            .wholes("Slot")
            .texts("NodeID")
            .with(TASK_STATUS, "Status")
            .texts("DesiredState")
            .several(
                    "NetworksAttachments",
                    struct().with(ATTACHED_NETWORK, "Network").lists("Addresses"))
            .with(VERSION, "JobIteration")
            .lists("Volumes");

    private static final Struct ENGINE =
            struct().texts("EngineVersion").dictionaries("Labels").several("Plugins", struct().texts("Type", "Name"));

    private static final Struct TLS = struct().texts("TrustRoot", "CertIssuerSubject", "CertIssuerPublicKey");

    public static final Struct NODE = storedObject()
            .with(struct().texts("Name").dictionaries("Labels").texts("Role", "Availability"), "Spec")
            .with(
                    struct().texts("Hostname", "PublishedPorts")
                            .with(PLATFORM, "Platform")
                            .with(RESERVATIONS, "Resources")
                            .with(ENGINE, "Engine")
                            .with(TLS, "TLSInfo"),
                    "Description")
            .with(struct().texts("State", "Message", "Addr"), "Status")
            .with(struct().flags("Leader").texts("Reachability", "Addr"), "ManagerStatus")
            .several("Conditions", struct().texts("Kind", "Message", "Since"));

    /** The shape of a secret or config. {@code Content} is the version number of its content. */
    public static final Struct CONTENT = storedObject()
            .with(VERSION.wholes("Content"), "Version")
            .with(
                    struct().texts("Name").dictionaries("Labels").texts("Data").with(OPTIONS, "Driver", "Templating"),
                    "Spec")
            .lists("UsedBy");

    public static final Struct NETWORK = struct().texts("Name", "Id")
            .with(new Shape.Alias("Id"), "ID")
            .texts("Created", "Scope", "Driver")
            .flags("EnableIPv4", "EnableIPv6")
            .with(
                    struct().texts("Driver")
                            .dictionaries("Options")
                            .several(
                                    "Config",
                                    struct().texts("Subnet", "IPRange", "Gateway")
                                            .dictionaries("AuxiliaryAddresses")),
                    "IPAM")
            .flags("Internal", "Attachable", "Ingress")
            .with(struct().texts("Network"), "ConfigFrom")
            .flags("ConfigOnly")
            .dictionaries("Containers", "Options", "Labels")
            .several("Peers", struct().texts("Name", "IP", "Gateway"))
            .dictionaries("Services");

    private static final Struct CLUSTER_SPEC = struct().texts("Name")
            .dictionaries("Labels")
            .with(struct().wholes("TaskHistoryRetentionLimit"), "Orchestration")
            .with(
                    struct().wholes(
                                    "SnapshotInterval",
                                    "KeepOldSnapshots",
                                    "LogEntriesForSlowFollowers",
                                    "ElectionTick",
                                    "HeartbeatTick"),
                    "Raft")
            .with(struct().wholes("HeartbeatPeriod"), "Dispatcher")
            .with(
                    struct().wholes("NodeCertExpiry")
                            .several(
                                    "ExternalCAs",
                                    struct().texts("Protocol", "URL")
                                            .dictionaries("Options")
                                            .texts("CACert"))
                            .wholes("ForceRotate"),
                    "CAConfig")
            .with(struct().with(OPTIONS, "LogDriver"), "TaskDefaults")
            .with(struct().flags("AutoLockManagers"), "EncryptionConfig");

    private static final Struct SWARM = struct().texts("NodeID", "NodeAddr", "LocalNodeState")
            .flags("ControlAvailable")
            .texts("Error")
            .several("RemoteManagers", struct().texts("NodeID", "Addr"))
            .wholes("Nodes", "Managers")
            .with(
                    storedObject()
                            .with(CLUSTER_SPEC, "Spec")
                            .with(TLS, "TLSInfo")
                            .flags("RootRotationInProgress")
                            .lists("DefaultAddrPool")
                            .wholes("SubnetSize", "DataPathPort"),
                    "Cluster")
            .lists("Warnings");

    /**
     * The shape of {@code stackctl info}: the swarm part of Docker's info, plus stackctl's own fields. The other fields
     * of Docker's info describe the engine, and are omitted.
     */
    public static final Struct INFO = struct().texts("Name", "ServerVersion", "ClientVersion")
            .wholes("ProcessID")
            .texts("DataDirectory")
            .wholes("Revision")
            .with(struct().texts("Address", "Version", "Problem"), "Engine")
            .with(SWARM, "Swarm");

    private Shapes() {}

    private static Struct struct() {
        return Struct.EMPTY;
    }

    /** The shape of a field that is an object, or of its items if it is a list. */
    private static Struct fieldShape(Struct parent, String name) {
        var field = Objects.requireNonNull(parent.fields().get(name));
        return (Struct) (field instanceof Shape.Items(var item) ? item : field);
    }

    /** The fields common to all objects that the swarm stores. */
    private static Struct storedObject() {
        return struct().texts("ID").with(VERSION, "Version").texts("CreatedAt", "UpdatedAt");
    }
}
