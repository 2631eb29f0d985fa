/**
 * @file pravegagen.h
 * The C API of libpravegagen, which is its only stable ABI. The library generates Kubernetes manifests from PravegaCluster,
 * BookkeeperCluster and ZookeeperCluster custom resources, given as YAML or JSON text.
 *
 * These conventions apply to every function:
 *  - The library does not access files, the clock, environment variables or the network, and has no global state. You can call it from
 *    any thread, but only one thread at a time may use a given result.
 *  - A function that can fail returns a pvg_status, and returns its result through the last parameter.
 *  - Returned text is UTF-8, has a length, and is also NUL-terminated. The result owns the text and frees it. Input text can contain
 *    any bytes, including NUL.
 *  - A struct that can grow in later versions starts with struct_size, which the caller sets to the sizeof the struct. Every member
 *    defaults to zero, so a zeroed struct with struct_size set is valid.
 *  - The numeric values of enumerators never change and are never reused.
 *
 * version.h defines the version of this header as macros. Each example is a complete program that the test suite runs.
 */
#ifndef PRAVEGAGEN_PRAVEGAGEN_H
#define PRAVEGAGEN_PRAVEGAGEN_H

#include <stddef.h>
#include <stdint.h>

#if defined(__GNUC__)
#define PVG_API __attribute__((visibility("default")))
#else
#define PVG_API
#endif

#ifdef __cplusplus
extern "C" {
#endif

/** The outcome of a call. */
typedef enum pvg_status {
  PVG_OK = 0,            /**< The call succeeded. There can be warnings. */
  PVG_INVALID_INPUT = 1, /**< The input has errors, listed in the diagnostics. The output is empty, except for pvg_fn(). */
  PVG_BAD_ARGUMENT = 2,  /**< A required pointer is NULL, or an index or a number is out of range. */
  PVG_UNSUPPORTED = 3,   /**< This version of the library does not support one of the options. */
  PVG_NO_MEMORY = 4,     /**< The library ran out of memory. */
  PVG_INTERNAL = 5,      /**< An internal error occurred in the library. */
  PVG_STOPPED = 6        /**< The caller's callback stopped the rendering. */
} pvg_status;

/** Selects which set of manifests is generated. */
enum pvg_mode {
  PVG_MODE_DEFAULT = 0,  /**< The mode set in the RenderConfig, or hardened mode if none is set. */
  PVG_MODE_OPERATOR = 1, /**< The same objects that the upstream operators create. */
  PVG_MODE_HARDENED = 2  /**< Objects with secure, production-ready defaults. */
};

/** Selects how fields that are not in the schema are handled. */
enum pvg_unknown_fields {
  PVG_UNKNOWN_STANDARD = 0, /**< An error in custom resource fields, and a warning in embedded Kubernetes types. */
  PVG_UNKNOWN_ERROR = 1,    /**< Every unknown field is an error. */
  PVG_UNKNOWN_WARN = 2,     /**< Every unknown field is a warning. */
  PVG_UNKNOWN_PRUNE = 3,    /**< Unknown fields are removed, as the API server would do, with a warning. */
  PVG_UNKNOWN_KEEP = 4      /**< Unknown fields are not reported. Those in embedded Kubernetes types are kept. */
};

/** The output format. Each function lists the formats that it supports. */
enum pvg_format {
  PVG_FORMAT_YAML = 0,          /**< A stream of YAML documents. */
  PVG_FORMAT_JSON = 1,          /**< A JSON array. */
  PVG_FORMAT_LIST = 2,          /**< One v1 List as JSON. */
  PVG_FORMAT_NDJSON = 3,        /**< One JSON object per line. */
  PVG_FORMAT_OBJECTS = 4,       /**< No combined output. Each pvg_object contains its own YAML. */
  PVG_FORMAT_TEXT = 5,          /**< A human-readable report. */
  PVG_FORMAT_MAP = 6,           /**< One JSON object that contains the rendered objects, keyed by component and role. */
  PVG_FORMAT_PATCH = 7,         /**< JSON patches, for pvg_diff(). */
  PVG_FORMAT_SCRIPT = 8,        /**< A Bash script that runs a plan. */
  PVG_FORMAT_WORKFLOW = 10,     /**< An Argo Workflow that runs a plan. */
  PVG_FORMAT_CYCLONEDX = 16,    /**< A software bill of materials in CycloneDX JSON, for pvg_images(). */
  PVG_FORMAT_DOT = 17,          /**< A Graphviz diagram, for pvg_graph(). */
  PVG_FORMAT_MERMAID = 18,      /**< A Mermaid diagram, for pvg_graph(). */
  PVG_FORMAT_SVG = 19,          /**< An SVG image, for pvg_graph(). */
  PVG_FORMAT_HTML = 20,         /**< A self-contained HTML page. */
  PVG_FORMAT_CHART = 21,        /**< The files of a Helm chart. */
  PVG_FORMAT_KUSTOMIZATION = 22 /**< The files of a kustomization. */
};

/** Specifies whether the inputs of a comparison are custom resources or Kubernetes objects. */
enum pvg_state {
  PVG_STATE_RESOURCES = 0, /**< Both the old and the new inputs are custom resources. */
  PVG_STATE_LIVE = 1,      /**< The old inputs are live objects from kubectl. The new inputs are custom resources. */
  PVG_STATE_OBJECTS = 2    /**< Both the old and the new inputs are Kubernetes objects, as kubectl prints them. */
};

/** The severity of a diagnostic. */
enum pvg_severity { PVG_SEVERITY_WARNING = 0, PVG_SEVERITY_ERROR = 1 };

/** The maximum size of one input in bytes. A larger input is rejected with a diagnostic. */
#define PVG_INPUT_SIZE_LIMIT 67108864UL

/** A string of size bytes at data, followed by a NUL. The library never returns a NULL data pointer. */
typedef struct pvg_text {
  const char *data; /**< The first byte. */
  size_t size;      /**< The length in bytes, excluding the NUL. */
} pvg_text;

/** One input: its content, and the file name to show in diagnostics. The layout never changes. */
typedef struct pvg_input {
  const char *name; /**< The NUL-terminated file name. NULL means "<input>". */
  const char *data; /**< The YAML or JSON text. Can be NULL if size is 0. */
  size_t size;      /**< The length of data in bytes. */
} pvg_input;

/** Identifies an overlay, a file that modifies the rendered objects before they are checked and written. The layout never changes. */
typedef struct pvg_overlay {
  pvg_text name;   /**< The file name, as written in the RenderConfig or the options. */
  pvg_text config; /**< The name of the input whose RenderConfig lists the overlay. Empty if the options list it. */
} pvg_overlay;

/**
 * A callback that changes the rendered objects before they are checked. It runs even if no overlay file is listed. It must apply the listed
 * files in order, because the library does not read files or evaluate Jsonnet.
 * @param context  The overlay_context of the options.
 * @param objects  The rendered objects in PVG_FORMAT_MAP.
 * @param answer   Set it to the modified objects and return PVG_OK, or set it to an error message and return another status. The
 *                 library copies the text as soon as the callback returns.
 */
typedef pvg_status (*pvg_overlay_function)(void *context, pvg_text objects, const pvg_overlay *overlays, size_t overlay_count,
                                           pvg_text *answer);

/** The options that all functions share. */
typedef struct pvg_options {
  size_t struct_size;            /**< Set this to sizeof(pvg_options). */
  int32_t mode;                  /**< enum pvg_mode */
  int32_t unknown_fields;        /**< enum pvg_unknown_fields */
  int32_t format;                /**< enum pvg_format */
  int32_t strict;                /**< If not 0, warnings are treated as errors. */
  const char *default_namespace; /**< The NUL-terminated namespace for resources that have none, or NULL. */
  /**
   * Field overrides of the form "KIND[/NAME].path=value", applied in order. KIND is PravegaCluster, BookkeeperCluster,
   * ZookeeperCluster, `*` for all three, or RenderConfig, which is created if the input has none. Write the path as
   * diagnostics print it, such as `spec.pravega.options["a.b"]`. The value is YAML. NULL if setting_count is 0.
   */
  const char *const *settings;
  size_t setting_count;         /**< The number of settings. */
  int32_t old_mode;             /**< The pvg_mode of the old inputs. 0 means `mode`, else their own mode, else that of the new inputs. */
  int32_t claims;               /**< If not 0, pvg_render() also collects the claims for pvg_result_claim(). */
  pvg_overlay_function overlay; /**< Changes the rendered objects. If NULL, an input that lists overlays is an error. */
  void *overlay_context;        /**< Passed to the overlay callback. */
  const char *const *overlays;  /**< Overlays to apply after those in the RenderConfig. NULL if overlay_count is 0. */
  size_t overlay_count;         /**< The number of overlays. */
  /** Data-loss findings to acknowledge, each "CODE=KIND/NAME" as pvg_plan() reports it. NULL if accepted_count is 0. */
  const char *const *accepted;
  size_t accepted_count;           /**< The number of acknowledged findings. */
  const char *const *old_settings; /**< Field overrides for the old inputs in a comparison. NULL if old_setting_count is 0. */
  size_t old_setting_count;        /**< The number of old settings. */
  /** Components for pvg_plan() to restart: "zookeeper", "bookie", "segment-store" or "controller". NULL if restart_count is 0. */
  const char *const *restart;
  size_t restart_count;       /**< The number of components to restart. */
  const char *const *replace; /**< Names of the pods for pvg_plan() to replace. NULL if replace_count is 0. */
  size_t replace_count;       /**< The number of pods to replace. */
  /** The current time for pvg_next(), as time() returns it. With 0, a wait never times out, and nothing is repaired during a wait. */
  int64_t now;
} pvg_options;

/** Initializes a pvg_options: `pvg_options options = PVG_OPTIONS_INIT;` */
#define PVG_OPTIONS_INIT {sizeof(pvg_options), 0, 0, 0, 0, NULL, NULL, 0, 0, 0, NULL, NULL, NULL, 0, NULL, 0, NULL, 0, NULL, 0, NULL, 0, 0}

/** One rendered object. */
typedef struct pvg_object {
  size_t struct_size;        /**< Set this to sizeof(pvg_object). */
  pvg_text api_version;      /**< The apiVersion, such as "apps/v1". */
  pvg_text kind;             /**< The kind, such as "StatefulSet". */
  pvg_text object_namespace; /**< The namespace. Empty if the object has none. */
  pvg_text name;             /**< The metadata.name. */
  pvg_text component;        /**< The component that the object belongs to, such as "bookie". */
  pvg_text role;             /**< The object's role in that component, such as "headlessService". */
  pvg_text text;             /**< The YAML with PVG_FORMAT_OBJECTS, or the object's part of the output in pvg_take_object. */
  pvg_text map_pointer;      /**< The object's place in PVG_FORMAT_MAP as a JSON Pointer, such as "/bookie/statefulSet". */
} pvg_object;

/** Initializes a pvg_object for the library to fill in. */
#define PVG_OBJECT_INIT {sizeof(pvg_object), {NULL, 0}, {NULL, 0}, {NULL, 0}, {NULL, 0}, {NULL, 0}, {NULL, 0}, {NULL, 0}, {NULL, 0}}

/** An error or a warning about the input. */
typedef struct pvg_diagnostic {
  size_t struct_size; /**< Set this to sizeof(pvg_diagnostic). */
  int32_t severity;   /**< enum pvg_severity */
  uint32_t number;    /**< The numeric part of the code, such as 1203. */
  pvg_text code;      /**< The code, such as "PVG1203". */
  pvg_text path;      /**< The field path, such as `spec.ports[0].name`. Empty if the whole document is affected. */
  pvg_text file;      /**< The name of the input. Empty if there is no source location. */
  uint64_t line;      /**< The line, starting at 1. 0 if there is no source location. */
  uint64_t column;    /**< The column in code points, starting at 1. 0 if there is no source location. */
  pvg_text message;   /**< The description of the problem, without its location. */
  pvg_text hint;      /**< A suggested fix. Can be empty. */
  pvg_text rendered;  /**< The complete diagnostic formatted for display, including the source line. */
} pvg_diagnostic;

/** Initializes a pvg_diagnostic for the library to fill in. */
#define PVG_DIAGNOSTIC_INIT {sizeof(pvg_diagnostic), 0, 0, {NULL, 0}, {NULL, 0}, {NULL, 0}, 0, 0, {NULL, 0}, {NULL, 0}, {NULL, 0}}

/**
 * Something that a cluster needs exclusively: its name, its long-term storage location, its metadata path in ZooKeeper, or an external
 * address. Two clusters conflict if they have claims with the same `what`. This is unrelated to PersistentVolumeClaims.
 */
typedef struct pvg_claim {
  size_t struct_size; /**< Set this to sizeof(pvg_claim). */
  pvg_text kind;      /**< "name", "storage", "metadata" or "address". */
  pvg_text what;      /**< A stable key that identifies the claimed item, such as "s3://bucket/prefix/". */
  pvg_text file;      /**< The name of the input that makes the claim. */
  uint64_t line;      /**< The line, starting at 1. */
  uint64_t column;    /**< The column in code points, starting at 1. */
} pvg_claim;

/** Initializes a pvg_claim for the library to fill in. */
#define PVG_CLAIM_INIT {sizeof(pvg_claim), {NULL, 0}, {NULL, 0}, {NULL, 0}, 0, 0}

/** The output and diagnostics of a call. Free it with pvg_result_free(). */
typedef struct pvg_result pvg_result;

/**
 * Renders the inputs to Kubernetes objects in dependency order. All inputs form one input set and can refer to each other.
 * @param inputs       An array of input_count inputs. It only needs to stay valid during the call.
 * @param input_count  The number of inputs. 0 results in PVG_INVALID_INPUT, because there is nothing to render.
 * @param options      The options, or NULL for the defaults.
 * @param result       Receives a result if the status is PVG_OK or PVG_INVALID_INPUT, and NULL otherwise.
 * @include render.c
 */
PVG_API pvg_status pvg_render(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result);

/**
 * A callback that receives one object from pvg_render_each().
 * @param context  The context that was passed to pvg_render_each().
 * @param object   The object. Its text is its part of the output. It is valid only until the callback returns.
 * @return 0 to continue, or any other value to stop rendering.
 */
typedef int32_t (*pvg_take_object)(void *context, const pvg_object *object);

/**
 * Renders like pvg_render(), but passes the output to a callback one object at a time, so that the complete text is never in memory.
 * The concatenated texts equal the output of pvg_render(). The callback runs only after all inputs have passed validation, so it never
 * runs with PVG_INVALID_INPUT. With PVG_STOPPED, PVG_NO_MEMORY or PVG_INTERNAL, it might have received only some of the objects.
 * @param options  The format must be PVG_FORMAT_YAML or PVG_FORMAT_NDJSON.
 * @param take     The callback. It runs in the calling thread and must return normally, without an exception or longjmp.
 * @param context  Passed to the callback. Can be NULL.
 *
 * The other parameters are the same as for pvg_render(). The result contains the diagnostics, and the objects without their text.
 * @include render_each.c
 */
PVG_API pvg_status pvg_render_each(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_take_object take,
                                   void *context, pvg_result **result);

/**
 * Validates the inputs with the same rules as pvg_render(), and returns only diagnostics.
 *
 * The parameters are the same as for pvg_render(). The format is ignored.
 * @include validate.c
 */
PVG_API pvg_status pvg_validate(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result);

/**
 * Validates like pvg_validate(), and also checks that the change from the old inputs is safe. It reports changes to immutable fields,
 * volumes that would be orphaned, settings that must not change, and downgrades.
 * @param old_inputs       The deployed custom resources, from the previous files or from the API server. The settings option does not
 *                         apply to them.
 * @param old_input_count  The number of old inputs, at least 1.
 * @include validate_change.c
 */
PVG_API pvg_status pvg_validate_change(const pvg_input *old_inputs, size_t old_input_count, const pvg_input *inputs, size_t input_count,
                                       const pvg_options *options, pvg_result **result);

/**
 * Compares the rendered objects with a previous version or a live cluster, object by object. List items are matched by their
 * Kubernetes merge keys, quantities are compared by value, and fields that the API server fills in are ignored.
 * pvg_result_finding_count() returns the number of objects that differ.
 * @param old_inputs       The current state. The settings option does not apply to it.
 * @param old_input_count  The number of old inputs, at least 1.
 * @param old_state        An enum pvg_state value.
 *
 * The other parameters are the same as for pvg_render(). The format must be PVG_FORMAT_TEXT, PVG_FORMAT_JSON, PVG_FORMAT_YAML or
 * PVG_FORMAT_PATCH.
 * @include diff.c
 */
PVG_API pvg_status pvg_diff(const pvg_input *old_inputs, size_t old_input_count, int32_t old_state, const pvg_input *inputs,
                            size_t input_count, const pvg_options *options, pvg_result **result);

/**
 * Plans how to update a cluster from its current state to the inputs. The plan consists of ordered stages. Each stage has kubectl
 * commands, conditions to wait for, its effect on running pods, and rollback steps. If a change would lose data or cannot be applied,
 * the plan reports it as a blocker instead, and pvg_result_finding_count() returns the number of blockers. Requesting a script or a
 * workflow for a blocked plan results in PVG_INVALID_INPUT.
 * @param old_inputs       The current state. The settings option does not apply to it.
 * @param old_input_count  The number of old inputs, or 0 for a first installation.
 * @param old_state        PVG_STATE_RESOURCES or PVG_STATE_LIVE.
 *
 * The other parameters are the same as for pvg_render(). The format must be PVG_FORMAT_TEXT, PVG_FORMAT_JSON, PVG_FORMAT_YAML,
 * PVG_FORMAT_SCRIPT, PVG_FORMAT_WORKFLOW or PVG_FORMAT_HTML. The HTML page is that of pvg_graph(), with the stages and the differences
 * added.
 * @include plan.c
 */
PVG_API pvg_status pvg_plan(const pvg_input *old_inputs, size_t old_input_count, int32_t old_state, const pvg_input *inputs,
                            size_t input_count, const pvg_options *options, pvg_result **result);

/**
 * Returns the next API requests that bring a cluster to the state of the inputs, as JSON. The library first asks for the objects that it
 * needs, and then returns writes, a wait, or the end of the plan. docs/embedding-operators.md describes the loop.
 * @param live        The answers to the requested reads, each named with the ID of its read, and the previous step's "progress".
 * @param live_count  The number of those texts, which is 0 in the first call.
 *
 * The other parameters are the same as for pvg_render(). The format is ignored. Set `now` in the options before each call.
 * @include next.c
 */
PVG_API pvg_status pvg_next(const pvg_input *live, size_t live_count, const pvg_input *inputs, size_t input_count,
                            const pvg_options *options, pvg_result **result);

/**
 * Recommends a replica count for each component, for a given number of nodes or a given write rate, and shows the calculation.
 * @param target  The number of nodes that can run a bookie, such as "9", or a write rate, such as "600Mi/s".
 *
 * The other parameters are the same as for pvg_render(). The format must be PVG_FORMAT_TEXT, PVG_FORMAT_JSON or PVG_FORMAT_YAML.
 * @include advise_scale.c
 */
PVG_API pvg_status pvg_advise_scale(const pvg_input *inputs, size_t input_count, const char *target, const pvg_options *options,
                                    pvg_result **result);

/**
 * Generates a commented input file to start from, like `pravegagen init`. The file renders without changes. Comments mark the values
 * that you must provide.
 * @param size     "laptop", "small" or "production". NULL means "laptop".
 * @param storage  The long-term storage: "claim" (a PersistentVolumeClaim), "nfs", "s3", "azure", "gcp" or "hdfs". NULL means "claim".
 * @param zones    The availability zones of the nodes, such as "a,b,c". NULL or empty if they are unknown.
 * @param options  Ignored. Pass NULL.
 *
 * Any other size or storage results in PVG_INVALID_INPUT.
 * @include starter.c
 */
PVG_API pvg_status pvg_starter(const char *size, const char *storage, const char *zones, const pvg_options *options, pvg_result **result);

/**
 * Reports the capacity that the rendered objects require: CPU, memory, nodes, volumes and load balancers.
 *
 * The parameters are the same as for pvg_render(). The format must be PVG_FORMAT_TEXT, PVG_FORMAT_JSON or PVG_FORMAT_YAML.
 * @include summarize.c
 */
PVG_API pvg_status pvg_summarize(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result);

/**
 * Plans how to uninstall the clusters in the inputs. Each component is removed before the components that it depends on. The plan
 * deletes all rendered objects and no unrelated ones.
 * @param delete_data  0 keeps the PersistentVolumeClaims and the metadata in ZooKeeper, so that applying the same inputs restores the
 *                     cluster. Any other value deletes both.
 *
 * The other parameters are the same as for pvg_render(). The format must be PVG_FORMAT_TEXT, PVG_FORMAT_JSON, PVG_FORMAT_YAML,
 * PVG_FORMAT_SCRIPT or PVG_FORMAT_WORKFLOW.
 * @include teardown.c
 */
PVG_API pvg_status pvg_teardown(const pvg_input *inputs, size_t input_count, int32_t delete_data, const pvg_options *options,
                                pvg_result **result);

/**
 * Plans a teardown from the live objects. Unlike pvg_teardown(), the plan names every PersistentVolumeClaim, and it is blocked if a
 * workload outside the inputs uses the ZooKeeper ensemble or the bookies. pvg_result_finding_count() is the number of blockers.
 * @param live        The objects of the namespace, as for pvg_plan().
 * @param live_count  The number of texts in `live`.
 *
 * The other parameters are the same as for pvg_teardown().
 * @include live_teardown.c
 */
PVG_API pvg_status pvg_live_teardown(const pvg_input *live, size_t live_count, const pvg_input *inputs, size_t input_count,
                                     int32_t delete_data, const pvg_options *options, pvg_result **result);

/**
 * Reads a RenderMatrix, which lists the environments to render other inputs for.
 * @param matrix   One input that contains only the RenderMatrix.
 * @param options  Ignored. Pass NULL.
 *
 * The result has one pvg_object per environment. Its name is the environment's name. Its text lists the environment's settings, one
 * per line, in the syntax of pvg_options.settings.
 * @include matrix.c
 */
PVG_API pvg_status pvg_matrix(const pvg_input *matrix, const pvg_options *options, pvg_result **result);

/**
 * Generates a Helm chart or a kustomization that produces the same objects as pvg_render(). A chart has values for the settings that
 * can be changed independently. A kustomization has a base and optional components. Each pvg_object in the result is one file: its
 * name is the relative path, separated by '/', and its text is the content.
 *
 * The parameters are the same as for pvg_render(). The format must be PVG_FORMAT_CHART or PVG_FORMAT_KUSTOMIZATION.
 * @include bundle.c
 */
PVG_API pvg_status pvg_bundle(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result);

/**
 * Runs as a KRM function or a Helm post-renderer. It renders the custom resources in the first input and passes all other manifests
 * through unchanged.
 * @param inputs  The input from the calling tool, followed by any additional custom resources. If the first input is a ResourceList,
 *                the output is a ResourceList. Its functionConfig can be a RenderConfig or a custom resource. With PVG_INVALID_INPUT,
 *                that output contains the errors as results, and the unchanged items. If the first input is a stream of YAML
 *                documents, as Helm provides, the output is also a stream.
 *
 * The other parameters are the same as for pvg_render(). The format must be PVG_FORMAT_YAML.
 * @include fn.c
 */
PVG_API pvg_status pvg_fn(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result);

/**
 * Prepares the migration of clusters that the upstream operators manage.
 * @param live_inputs       The output of `kubectl get -o json` for the custom resources and the objects that the operators created.
 * @param live_input_count  The number of live inputs, at least 1.
 * @param inputs            The custom resources to use after the migration. If there are none, the live custom resources are used.
 *
 * The other parameters are the same as for pvg_render(), but operator mode is used. The format selects the output:
 *  - PVG_FORMAT_TEXT and PVG_FORMAT_JSON show the changes that applying the rendered objects would make. pvg_result_finding_count()
 *    returns the number of objects that would change.
 *  - PVG_FORMAT_YAML returns the custom resources, ready to be saved as input files.
 *  - PVG_FORMAT_SCRIPT returns a script that deletes the custom resources and keeps all other objects.
 * @include adopt.c
 */
PVG_API pvg_status pvg_adopt(const pvg_input *live_inputs, size_t live_input_count, const pvg_input *inputs, size_t input_count,
                             const pvg_options *options, pvg_result **result);

/**
 * Reports the status of running clusters: whether each is ready, progressing or blocked, and the status that an operator would write
 * to its custom resource. pvg_result_finding_count() returns the number of clusters that are not ready. If no object of a cluster is
 * found, the status is PVG_INVALID_INPUT.
 * @param live_inputs       The output of `kubectl get -o json` (or `-o yaml`) for the clusters' objects.
 * @param live_input_count  The number of live inputs.
 * @param inputs            Custom resources. If there are any, only their clusters are reported, including missing objects. If there
 *                          are none, every cluster in the live inputs is reported.
 *
 * The other parameters are the same as for pvg_render(). The format must be PVG_FORMAT_TEXT, PVG_FORMAT_JSON or PVG_FORMAT_YAML.
 * @include live_status.c
 */
PVG_API pvg_status pvg_live_status(const pvg_input *live_inputs, size_t live_input_count, const pvg_input *inputs, size_t input_count,
                                   const pvg_options *options, pvg_result **result);

/**
 * Generates a smoke-test Job for each PravegaCluster in the inputs. The Job completes once it can create a stream, which is a stricter
 * test than open ports.
 *
 * The parameters are the same as for pvg_render(). The format must be PVG_FORMAT_YAML (documents) or PVG_FORMAT_JSON (a List).
 * @include stream_check.c
 */
PVG_API pvg_status pvg_stream_check(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result);

/** Tracks the status of clusters from the streaming output of kubectl. Free it with pvg_watch_free(). */
typedef struct pvg_watch pvg_watch;

/**
 * Creates a watch. The parameters are the same as for pvg_live_status(), without the live inputs.
 * @param watch  Receives the watch if the status is PVG_OK, and NULL otherwise.
 * @include watch.c
 */
PVG_API pvg_status pvg_watch_open(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_watch **watch,
                                  pvg_result **result);

/**
 * Passes the next chunk of kubectl's output to the watch. A chunk can end anywhere. The watch keeps only the incomplete remainder and
 * a summary of each object.
 * @param stream  A NUL-terminated name for the kubectl process that produced the chunk. It also appears in diagnostics.
 * @param size    The size of the chunk in bytes, or 0 at the end of the stream.
 * @include watch.c
 */
PVG_API pvg_status pvg_watch_read(pvg_watch *watch, const char *stream, const char *data, size_t size);

/**
 * Limits the report to clusters with this name. Call it several times to select several names.
 * @param name  A NUL-terminated cluster name.
 * @include watch.c
 */
PVG_API pvg_status pvg_watch_select(pvg_watch *watch, const char *name);

/**
 * Returns the same report as pvg_live_status() for the data read so far. Only the format option is used.
 * @include watch.c
 */
PVG_API pvg_status pvg_watch_status(const pvg_watch *watch, const pvg_options *options, pvg_result **result);

/**
 * Frees a watch. Its results remain valid. Passing NULL is allowed.
 * @include watch.c
 */
PVG_API void pvg_watch_free(pvg_watch *watch);

/**
 * Returns the custom resources with their default values filled in, as one object, or as a List if there are several.
 *
 * The parameters are the same as for pvg_render(). The format must be PVG_FORMAT_YAML or PVG_FORMAT_JSON.
 * @include default.c
 */
PVG_API pvg_status pvg_default(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result);

/**
 * Converts the custom resources to the current API version, in input order and without filling in defaults. A v1alpha1 PravegaCluster
 * becomes a v1beta1 PravegaCluster and a BookkeeperCluster. In operator mode, the output also includes a ConfigMap that the
 * BookkeeperCluster references. Resources that already use the current version are unchanged.
 *
 * The parameters are the same as for pvg_render(). The format must be PVG_FORMAT_YAML (one document per resource) or PVG_FORMAT_JSON
 * (one object, or a List if there are several).
 * @include convert.c
 */
PVG_API pvg_status pvg_convert(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result);

/**
 * Analyzes fault tolerance: how many failed bookies, ZooKeeper servers, segment stores, controllers, nodes and zones each Pravega
 * deployment or standalone ZooKeeper ensemble tolerates, with the calculation. The inputs must contain one of them.
 *
 * The parameters are the same as for pvg_render(). The format must be PVG_FORMAT_TEXT, PVG_FORMAT_JSON or PVG_FORMAT_YAML.
 * @include explain_survival.c
 */
PVG_API pvg_status pvg_explain_survival(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result);

/**
 * Traces a rendered value to its origin: the input fields that determine it, the unset fields that would change it, and the
 * differences from operator mode that affect it.
 * @param object  The rendered object, as "Kind/name".
 * @param path    The field path as diagnostics print it, such as `spec.template.spec.containers[0].image`. You can also select a list
 *                item by name: `containers["bookie"]`.
 *
 * The other parameters are the same as for pvg_render(). The format must be PVG_FORMAT_TEXT or PVG_FORMAT_JSON.
 * @include explain_why.c
 */
PVG_API pvg_status pvg_explain_why(const pvg_input *inputs, size_t input_count, const char *object, const char *path,
                                   const pvg_options *options, pvg_result **result);

/**
 * Checks the rendered objects for security and reliability problems. The checks cover the Pod Security Standards, resources, probes,
 * images, ServiceAccounts, host access, PodDisruptionBudgets and more. Checks that the RenderConfig waives are skipped.
 * pvg_result_finding_count() returns the number of findings.
 *
 * The parameters are the same as for pvg_render(). The format must be PVG_FORMAT_TEXT, PVG_FORMAT_JSON or PVG_FORMAT_YAML.
 * @include lint.c
 */
PVG_API pvg_status pvg_lint(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result);

/**
 * Lists the container images in the rendered objects, and the containers that use each image.
 *
 * The parameters are the same as for pvg_render(). The format must be PVG_FORMAT_TEXT, PVG_FORMAT_JSON, PVG_FORMAT_YAML or
 * PVG_FORMAT_CYCLONEDX. The text format has one image per line.
 * @include images.c
 */
PVG_API pvg_status pvg_images(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result);

/**
 * Draws the topology: pods, volumes, Services, ports and the connections between components. The HTML page also shows fault tolerance.
 * JSON and YAML also contain the rendered `objects`, and the `edges` from each object to those that it uses or selects.
 *
 * The parameters are the same as for pvg_render(). The format must be PVG_FORMAT_DOT, PVG_FORMAT_MERMAID, PVG_FORMAT_SVG,
 * PVG_FORMAT_HTML, PVG_FORMAT_JSON or PVG_FORMAT_YAML.
 * @include graph.c
 */
PVG_API pvg_status pvg_graph(const pvg_input *inputs, size_t input_count, const pvg_options *options, pvg_result **result);

/**
 * Lists every difference between hardened mode and operator mode, with its reason. Only the format option is used. It must be
 * PVG_FORMAT_TEXT, PVG_FORMAT_JSON or PVG_FORMAT_YAML.
 * @include explain_modes.c
 */
PVG_API pvg_status pvg_explain_modes(const pvg_options *options, pvg_result **result);

/**
 * Describes a field: its type, its default in each mode, its limits and its child fields.
 * @param path     A NUL-terminated field path, such as "PravegaCluster.spec.pravega.options". You can omit the kind, or pass only the
 *                 name of a server configuration property. NULL or empty lists the kinds and their top-level fields. An unknown path
 *                 results in PVG_INVALID_INPUT.
 * @param options  Only the format is used. It must be PVG_FORMAT_TEXT, PVG_FORMAT_JSON or PVG_FORMAT_YAML.
 * @include explain_field.c
 */
PVG_API pvg_status pvg_explain_field(const char *path, const pvg_options *options, pvg_result **result);

/**
 * Returns a JSON Schema (draft 2020-12) for use in editors.
 * @param kind     A NUL-terminated kind, such as "BookkeeperCluster", "PravegaCluster/v1alpha1" or "zk". NULL or empty returns one
 *                 schema for all kinds. An unknown kind results in PVG_INVALID_INPUT.
 * @param options  Only the format is used. It must be PVG_FORMAT_JSON or PVG_FORMAT_YAML.
 * @include schema.c
 */
PVG_API pvg_status pvg_schema(const char *kind, const pvg_options *options, pvg_result **result);

/**
 * Returns the CustomResourceDefinitions (CRDs), with a CEL rule for every validation that the API server can perform.
 * @param kind     A NUL-terminated kind, such as "BookkeeperCluster" or "zk". NULL or empty returns all CRDs. An unknown kind, or one
 *                 without a CRD (RenderConfig), results in PVG_INVALID_INPUT.
 * @param slim     If not 0, omits descriptions and the schemas of pod templates, so that each CRD is small enough for client-side
 *                 `kubectl apply`.
 * @param options  Only the format is used. It must be PVG_FORMAT_YAML (documents) or PVG_FORMAT_JSON (a List if there are several).
 * @include crd.c
 */
PVG_API pvg_status pvg_crd(const char *kind, int32_t slim, const pvg_options *options, pvg_result **result);

/**
 * Runs a CLI command by name. Bindings for other languages use this function, because it covers all current and future commands.
 * @param request  One line of JSON, `{"action", "inputs": [{"name", "size"}], "options": {...}, "arguments": [...]}`, followed by a
 *                 newline and the concatenated input texts. Each "size" is in bytes. An input without a size extends to the end of the
 *                 request. Options have the names and values of the CLI flags, without the leading dashes: `{"mode": "operator",
 *                 "set": ["RenderConfig.spec.nodes=1"]}`. The lists "old" and "live" correspond to `--old` and `--live`. They have the
 *                 same form as "inputs", and their texts follow the input texts.
 * @param size     The size of the request in bytes.
 * @param result   Also receives a result if the status is PVG_BAD_ARGUMENT. Its diagnostics then describe the errors in the request.
 * @include call.c
 */
PVG_API pvg_status pvg_call(const char *request, size_t size, pvg_result **result);

/**
 * Serializes a complete result. The text starts with one line of JSON, `{"status", "findings", "blocked", "diagnostics", "objects",
 * "claims", "overlays"}`, where "status" is a pvg_status. A newline and the output follow. If each object has a "size", the
 * concatenated object texts follow instead of the output.
 * @include call.c
 */
PVG_API pvg_status pvg_result_answer(pvg_result *result, pvg_text *answer);

/**
 * Frees a result and all text that was obtained from it. Passing NULL is allowed.
 * @include render.c
 */
PVG_API void pvg_result_free(pvg_result *result);

/**
 * Returns the complete output in the requested format. The output is empty if there was an error.
 * @include render.c
 */
PVG_API pvg_status pvg_result_output(const pvg_result *result, pvg_text *output);

/**
 * Returns the number of rendered objects.
 * @include objects.c
 */
PVG_API pvg_status pvg_result_object_count(const pvg_result *result, size_t *count);

/**
 * Returns the object at an index. Objects are in dependency order.
 * @param object  Set its struct_size first. The library fills in only the members that fit in that size.
 * @include objects.c
 */
PVG_API pvg_status pvg_result_object(const pvg_result *result, size_t index, pvg_object *object);

/**
 * Returns the number of claims, which is 0 unless the claims option was set.
 * @include claims.c
 */
PVG_API pvg_status pvg_result_claim_count(const pvg_result *result, size_t *count);

/**
 * Returns the claim at an index.
 * @param claim  Set its struct_size first. The library fills in only the members that fit in that size.
 * @include claims.c
 */
PVG_API pvg_status pvg_result_claim(pvg_result *result, size_t index, pvg_claim *claim);

/**
 * Returns a count whose meaning depends on the function that produced the result. For other functions than these, it is 0.
 *  - pvg_lint(): the number of findings.
 *  - pvg_diff() and pvg_adopt(): the number of objects that differ.
 *  - pvg_plan(): the number of blocked changes.
 *  - pvg_live_status() and pvg_watch_status(): the number of clusters that are not ready.
 * @include diff.c
 */
PVG_API pvg_status pvg_result_finding_count(const pvg_result *result, size_t *count);

/**
 * Returns the number of clusters that are blocked and need manual action. It is 0 unless the result is from pvg_live_status() or
 * pvg_watch_status().
 * @include live_status.c
 */
PVG_API pvg_status pvg_result_blocked_count(const pvg_result *result, size_t *count);

/**
 * Returns the number of diagnostics.
 * @include validate.c
 */
PVG_API pvg_status pvg_result_diagnostic_count(const pvg_result *result, size_t *count);

/**
 * Returns the diagnostic at an index. Diagnostics are ordered by input, then by source location.
 * @param diagnostic  Set its struct_size first. The library fills in only the members that fit in that size.
 * @include validate.c
 */
PVG_API pvg_status pvg_result_diagnostic(pvg_result *result, size_t index, pvg_diagnostic *diagnostic);

/**
 * Returns all diagnostics as JSON: `{"diagnostics": [{"code", "severity", "path", "file", "line", "column", ...}]}`.
 * @include reports.c
 */
PVG_API pvg_status pvg_result_diagnostics_json(pvg_result *result, pvg_text *json);

/**
 * Returns all diagnostics as SARIF 2.1.0, for code scanning tools.
 * @include reports.c
 */
PVG_API pvg_status pvg_result_diagnostics_sarif(pvg_result *result, pvg_text *sarif);

/**
 * Returns the library version as a number that you can compare with PVG_VERSION_NUMBER from version.h.
 * @include version.c
 */
PVG_API uint32_t pvg_version_number(void);

/**
 * Returns the library version, such as "0.1.0", or "0.1.0+git" for a build between releases.
 * @include version.c
 */
PVG_API const char *pvg_version(void);

/**
 * Returns a short English description of a status. Never returns NULL.
 * @include render.c
 */
PVG_API const char *pvg_status_text(pvg_status status);

#ifdef __cplusplus
}
#endif

#endif
