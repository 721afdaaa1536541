package io.stackctl.cli.listing;

import io.stackctl.template.Shape;
import io.stackctl.template.Shape.Struct;

/**
 * All fields that Docker Engine API objects can have, plus stackctl's own. An {@code inspect --format} template may use
 * any of them, even if the inspected object lacks the field.
 */
public final class Shapes {
    private static final Struct OPTIONS = struct().texts("Name").dictionaries("Options");
    private static final Struct VERSION = struct().wholes("Index");

    private static final Struct PORT = struct().texts("Name", "Protocol")
            .wholes("TargetPort", "PublishedPort")
            .texts("PublishMode", "HostIP");

    private static final Struct ENDPOINT = struct().texts("Mode").several("Ports", PORT);

    private static final Struct FILE = struct().texts("Name", "UID", "GID").wholes("Mode");

    private static final Struct MOUNT = struct().texts("Type", "Source", "Target")
            .flags("ReadOnly")
            .texts("Consistency")
            .with(
                    struct().texts("Propagation")
                            .flags(
                                    "NonRecursive",
                                    "CreateMountpoint",
                                    "ReadOnlyNonRecursive",
                                    "ReadOnlyForceRecursive"),
                    "BindOptions")
            .with(
                    struct().flags("NoCopy")
                            .dictionaries("Labels")
                            .texts("Subpath")
                            .with(OPTIONS, "DriverConfig"),
                    "VolumeOptions")
            .with(struct().texts("Subpath"), "ImageOptions")
            .with(struct().wholes("SizeBytes", "Mode"), "TmpfsOptions");

    private static final Struct PRIVILEGES = struct().with(
                    struct().texts("Config", "File", "Registry"), "CredentialSpec")
            .with(struct().flags("Disable").texts("User", "Role", "Type", "Level"), "SELinuxContext")
            .with(struct().texts("Mode", "Profile"), "Seccomp")
            .with(struct().texts("Mode"), "AppArmor")
            .flags("NoNewPrivileges");

    private static final Struct HEALTHCHECK =
            struct().lists("Test").wholes("Interval", "Timeout", "StartPeriod", "StartInterval", "Retries");

    private static final Struct CONTAINER = struct().texts("Image")
            .dictionaries("Labels")
            .lists("Command", "Args")
            .texts("Hostname")
            .lists("Env")
            .texts("Dir", "User")
            .lists("Groups")
            .with(PRIVILEGES, "Privileges")
            .flags("Init")
            .texts("StopSignal")
            .flags("TTY", "OpenStdin", "ReadOnly")
            .several("Mounts", MOUNT)
            .wholes("StopGracePeriod")
            .with(HEALTHCHECK, "Healthcheck")
            .lists("Hosts")
            .with(struct().lists("Nameservers", "Search", "Options"), "DNSConfig")
            .several("Secrets", struct().with(FILE, "File").texts("SecretID", "SecretName", "Version"))
            .several("Configs", struct().with(FILE, "File").texts("ConfigID", "ConfigName", "Version"))
            .texts("Isolation")
            .dictionaries("Sysctls")
            .lists("CapabilityAdd", "CapabilityDrop")
            .several("Ulimits", struct().texts("Name").wholes("Hard", "Soft"))
            .wholes("OomScoreAdj")
            .flags("Privileged")
            .lists("SecurityOpt");

    private static final Struct GENERIC = struct().with(struct().texts("Kind", "Value"), "NamedResourceSpec")
            .with(struct().texts("Kind").wholes("Value"), "DiscreteResourceSpec");

    private static final Struct RESERVATIONS =
            struct().wholes("NanoCPUs", "MemoryBytes").several("GenericResources", GENERIC);

    private static final Struct PLATFORM = struct().texts("Architecture", "OS");

    private static final Struct PLACEMENT = struct().lists("Constraints")
            .several("Preferences", struct().with(struct().texts("SpreadDescriptor"), "Spread"))
            .wholes("MaxReplicas")
            .several("Platforms", PLATFORM);

    private static final Struct ATTACHMENT =
            struct().texts("Target").lists("Aliases").dictionaries("DriverOpts");

    private static final Struct TEMPLATE = struct().with(CONTAINER, "ContainerSpec")
            .with(
                    struct().with(struct().wholes("NanoCPUs", "MemoryBytes", "Pids"), "Limits")
                            .with(RESERVATIONS, "Reservations"),
                    "Resources")
            .with(struct().texts("Condition").wholes("Delay", "MaxAttempts", "Window"), "RestartPolicy")
            .with(PLACEMENT, "Placement")
            .several("Networks", ATTACHMENT)
            .with(OPTIONS, "LogDriver")
            .wholes("ForceUpdate")
            .texts("Runtime");

    private static final Struct MODE = struct().with(struct().wholes("Replicas"), "Replicated")
            .with(struct(), "Global")
            .with(struct().wholes("MaxConcurrent", "TotalCompletions"), "ReplicatedJob")
            .with(struct(), "GlobalJob");

    private static final Struct ROLLOUT = struct().wholes("Parallelism", "Delay")
            .texts("FailureAction")
            .wholes("Monitor")
            .decimals("MaxFailureRatio")
            .texts("Order");

    private static final Struct SERVICE_SPEC = struct().texts("Name")
            .dictionaries("Labels")
            .with(TEMPLATE, "TaskTemplate")
            .with(MODE, "Mode")
            .with(ROLLOUT, "UpdateConfig", "RollbackConfig")
            .several("Networks", ATTACHMENT)
            .with(ENDPOINT, "EndpointSpec");

    public static final Struct SERVICE = stored().with(SERVICE_SPEC, "Spec", "PreviousSpec")
            .with(
                    struct().with(ENDPOINT, "Spec")
                            .several("Ports", PORT)
                            .several("VirtualIPs", struct().texts("NetworkID", "Addr")),
                    "Endpoint")
            .with(struct().texts("State", "StartedAt", "CompletedAt", "Message"), "UpdateStatus")
            .with(struct().wholes("RunningTasks", "DesiredTasks", "CompletedTasks"), "ServiceStatus")
            .with(struct().with(VERSION, "JobIteration").texts("LastExecution"), "JobStatus");

    private static final Struct ADDRESSES =
            struct().with(OPTIONS, "Driver").several("Configs", struct().texts("Subnet", "Range", "Gateway"));

    private static final Struct ATTACHED_NETWORK = stored().with(
                    struct().texts("Name")
                            .dictionaries("Labels")
                            .with(OPTIONS, "DriverConfiguration")
                            .flags("Internal", "Attachable", "Ingress")
                            .texts("Scope")
                            .with(ADDRESSES, "IPAMOptions"),
                    "Spec")
            .with(OPTIONS, "DriverState")
            .with(ADDRESSES, "IPAMOptions");

    private static final Struct TASK_STATUS = struct().texts("Timestamp", "State", "Message", "Err")
            .with(struct().texts("ContainerID").wholes("PID", "ExitCode"), "ContainerStatus")
            .with(struct().several("Ports", PORT), "PortStatus")
            .lists("Warnings");

    public static final Struct TASK = stored().dictionaries("Labels")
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

    public static final Struct NODE = stored().with(
                    struct().texts("Name").dictionaries("Labels").texts("Role", "Availability"), "Spec")
            .with(
                    struct().texts("Hostname", "PublishedPorts")
                            .with(PLATFORM, "Platform")
                            .with(RESERVATIONS, "Resources")
                            .with(ENGINE, "Engine")
                            .with(TLS, "TLSInfo"),
                    "Description")
            .with(struct().texts("State", "Message", "Addr"), "Status")
            .with(struct().flags("Leader").texts("Reachability", "Addr"), "ManagerStatus");

    /** The shape of a secret or config. {@code Content} is the version number of its content. */
    public static final Struct CONTENT = stored().with(VERSION.wholes("Content"), "Version")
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
                    stored().with(CLUSTER_SPEC, "Spec")
                            .with(TLS, "TLSInfo")
                            .flags("RootRotationInProgress")
                            .lists("DefaultAddrPool")
                            .wholes("SubnetSize", "DataPathPort"),
                    "Cluster")
            .lists("Warnings");

    /**
     * The shape of {@code stackctl info}: the swarm part of Docker's info, plus stackctl's own fields. The engine
     * itself reports the rest.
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

    /** The fields common to all objects that the swarm stores. */
    private static Struct stored() {
        return struct().texts("ID").with(VERSION, "Version").texts("CreatedAt", "UpdatedAt");
    }
}
