// Rules about users: authentication, signing keys, where passwords stand.
#include "rules/authentication.h"

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "catalog/properties.h"
#include "rules/rule_tools.h"
#include "value/diagnostic_at.h"
#include "value/quantity.h"

namespace pvg::rules {

namespace {

constexpr std::string_view kAutoScaleAuth = "autoScale.controller.connect.security.auth.enable";
constexpr std::string_view kAutoScaleAuthBefore = "autoScale.authEnabled";

// Both names of the option, of today and of before, must say the same.
void auto_scale_authentication(const TextMap& options, bool enabled, DecodeContext& context) {
  const std::string_view today = option(options, kAutoScaleAuth).value_or("");
  const std::string_view before = option(options, kAutoScaleAuthBefore).value_or("");
  const auto error = [&](std::string_view at, std::string message) {
    context.error(Code::authentication_options, pravega_options_path() / at, std::move(message),
                  set_hint(at, enabled ? "\"true\"" : "\"false\"") + " to match spec.authentication.enabled");
  };
  constexpr const char* kMustBeTrue = "must be \"true\" when authentication is enabled";
  if (!enabled) {
    if (before == "true" || today == "true") {
      error(today == "true" ? kAutoScaleAuth : kAutoScaleAuthBefore, "must not be \"true\" when authentication is disabled");
    }
  } else if (today.empty() && before.empty()) {
    error(kAutoScaleAuth, "this option is required in operator mode when authentication is enabled");
  } else if (!today.empty() && !before.empty()) {
    if (today != "true" || before != "true") {
      error(today != "true" ? kAutoScaleAuth : kAutoScaleAuthBefore, kMustBeTrue);
    }
  } else if (today.empty() && before != "true") {
    error(kAutoScaleAuthBefore, kMustBeTrue);
  } else if (before.empty() && today != "true") {
    error(kAutoScaleAuth, kMustBeTrue);
  }
}

struct SigningKey {
  std::string_view option;  // the name under which it was found, else today's
  std::optional<std::string_view> value;
};

SigningKey signing_key(const TextMap& options, std::string_view today, std::string_view before) {
  if (const auto value = option(options, today)) return {today, value};
  if (const auto value = option(options, before)) return {before, value};
  return {today, std::nullopt};
}

// Only the webhook requires that both keys are set, so a missing key causes no warning.
void check_signing_keys(const TextMap& options, Severity severity, DecodeContext& context) {
  const SigningKey controller =
      signing_key(options, "controller.security.auth.delegationToken.signingKey.basis", "controller.auth.tokenSigningKey");
  const SigningKey segment_store = signing_key(options, "autoScale.security.auth.token.signingKey.basis", "autoScale.tokenSigningKey");
  for (const SigningKey& key : {controller, segment_store}) {
    if (key.value || severity != Severity::error) continue;
    context.error(Code::authentication_options, pravega_options_path() / key.option,
                  "this option is required in operator mode when authentication is enabled", "set this option to the token signing key");
  }
  if (controller.value && segment_store.value && *controller.value != *segment_store.value) {
    context.report(severity, Code::authentication_options, pravega_options_path() / segment_store.option,
                   "the segment stores must use the same token signing key as the controllers",
                   "set this option to the same value as " + std::string(controller.option), Point::value, true);
  }
}

}  // namespace

// ValidateAuthenticationSettings.
void authentication_options(const PravegaResource& resource, DecodeContext& context) {
  const TextMap& options = options_of(resource);
  const bool enabled = value_or_empty(resource.spec.authentication).enabled.value_or(false);
  auto_scale_authentication(options, enabled, context);
  if (enabled) check_signing_keys(options, Severity::error, context);
}

// The operator of the v1alpha1 API (0.4) checked none of these options, so its resources get only warnings.
void v1alpha1_authentication_options(const PravegaResource& resource, DecodeContext& context) {
  if (resource.document->renames.empty() || !value_or_empty(resource.spec.authentication).enabled.value_or(false)) return;
  const TextMap& options = options_of(resource);
  if (!is_true(option(options, kAutoScaleAuth)) && !is_true(option(options, kAutoScaleAuthBefore))) {
    const std::string name = option_in_release(kAutoScaleAuth, resource, context.mode());
    context.warning(Code::authentication_options, pravega_options_path() / std::string_view(name),
                    "authentication is enabled, but this option is not \"true\", so the segment stores do not use authentication",
                    set_hint(name, "\"true\""));
  }
  check_signing_keys(options, Severity::warning, context);
}

void secrets(const PravegaResource& resource, DecodeContext& context) {
  const SegmentStoreSecret& secret = value_or_empty(pravega_of(resource).segment_store_secret);
  if (is_set(secret.mount_path) && !is_set(secret.secret)) {
    ignored(context, pravega_path<&PravegaSpec::segment_store_secret, &SegmentStoreSecret::mount_path>(),
            "this mount path is ignored because segmentStoreSecret.secret is not set");
  }
  const PravegaAuthentication& authentication = value_or_empty(resource.spec.authentication);
  if (authentication.enabled.value_or(false)) return;
  const std::string message = "this Secret is not used because spec.authentication.enabled is not true";
  const std::string hint = "to use it, set `enabled: true` in spec.authentication; otherwise remove this field";
  if (is_set(authentication.password_auth_secret)) {
    ignored(context, field_path<&PravegaClusterSpec::authentication, &PravegaAuthentication::password_auth_secret>(), message, hint);
  }
  if (is_set(authentication.controller_token_secret)) {
    ignored(context, field_path<&PravegaClusterSpec::authentication, &PravegaAuthentication::controller_token_secret>(), message, hint);
  }
}

// MakeControllerConfigMap writes TOKEN_SIGNING_KEY=secret whatever is given, and all options.
void signing_keys(const PravegaResource& resource, DecodeContext& context) {
  if (!value_or_empty(resource.spec.authentication).enabled.value_or(false)) return;
  context.warning(Code::plain_secret, field_path<&PravegaClusterSpec::authentication>(),
                  "operator mode stores the token signing key in plain text in the controller's ConfigMap, so anyone who can read that "
                  "ConfigMap can forge tokens");
}

// makeControllerPodSpec looks at the first handler without asking whether there is one.
void auth_handlers(const PravegaResource& resource, DecodeContext& context) {
  const std::optional<AuthImplementations>& plugins = pravega_of(resource).auth_implementations;
  if (!plugins || !plugins->auth_handlers || !plugins->auth_handlers->empty()) return;
  context.error(Code::missing_setting, pravega_path<&PravegaSpec::auth_implementations, &AuthImplementations::auth_handlers>(),
                "the list must contain at least one handler", "add a handler, or remove authImplementations");
}

void segment_store_plugins(const PravegaResource& resource, DecodeContext& context) {
  const PluginsSpec& plugins = value_or_empty(pravega_of(resource).plugins);
  if (!value_or_empty(plugins.segment_stores) || !value_or_empty(plugins.images).empty()) return;
  if (!value_or_empty(value_or_empty(pravega_of(resource).auth_implementations).auth_handlers).empty()) return;
  ignored(context, pravega_path<&PravegaSpec::plugins, &PluginsSpec::segment_stores>(),
          "no plugin is installed, because no plugin image is listed",
          "list the image in spec.pravega.plugins.images or spec.pravega.authImplementations");
}

// The word of the operators' own default and of every example.
void known_signing_key(const PravegaResource& resource, DecodeContext& context) {
  if (!value_or_empty(resource.spec.authentication).enabled.value_or(false)) return;
  for (const std::string_view key :
       {std::string_view("controller.security.auth.delegationToken.signingKey.basis"),
        std::string_view("controller.security.auth.token.signingKey.basis"), std::string_view("controller.auth.tokenSigningKey"),
        std::string_view("autoScale.security.auth.token.signingKey.basis"), std::string_view("autoScale.tokenSigningKey")}) {
    if (option(options_of(resource), key) != "secret") continue;
    harm(context, Code::known_signing_key, pravega_options_path() / key,
         "this signing key is publicly known, so anyone can forge valid tokens",
         context.mode() == Mode::hardened
             ? "remove this option. Store a random value in a Secret under the key delegationToken.signingKey.basis. Set "
               "controllerTokenSecret and segmentStoreTokenSecret in spec.authentication to that Secret's name"
             : "replace it with a long random value, and use the same value for the controllers and the segment stores");
  }
}

// Signing keys come from Secrets; there is no default, as one that everybody knows protects nothing.
void authentication(const PravegaResource& resource, DecodeContext& context) {
  const PravegaAuthentication& given = value_or_empty(resource.spec.authentication);
  if (!value_or_empty(given.enabled)) return;
  const auto needs = [&](const std::optional<std::string>& secret, Component server, std::string_view key, FieldPath path) {
    if (is_set(secret) || UserSettings(resource, server).property(key) != nullptr) return;
    context.error(Code::missing_setting, std::move(path), "authentication is enabled, so a Secret with the token signing key is required",
                  "set this field to the name of a Secret that has the key delegationToken.signingKey.basis");
  };
  needs(given.controller_token_secret, Component::controller, "controller.security.auth.delegationToken.signingKey.basis",
        field_path<&PravegaClusterSpec::authentication, &PravegaAuthentication::controller_token_secret>());
  needs(given.segment_store_token_secret, Component::segment_store, "autoScale.security.auth.token.signingKey.basis",
        field_path<&PravegaClusterSpec::authentication, &PravegaAuthentication::segment_store_token_secret>());
}

void inline_secrets(const PravegaResource& resource, DecodeContext& context) {
  const auto check = [&](const std::optional<TextMap>& map, const FieldPath& path, std::string_view hint) {
    for (const auto& [name, value] : value_or_empty(map)) {
      if (!is_inline_secret(name, value)) continue;
      context.report(Severity::warning, Code::plain_secret, path / std::string_view(name),
                     "this secret is in plain text in the custom resource; pravegagen moves it into a generated Secret", std::string(hint),
                     Point::value, true);
    }
  };
  constexpr std::string_view kStorageHint =
      "for S3, Azure or GCP, replace longtermStorage.custom with longtermStorage.s3, azure or gcp, which can reference your own Secret";
  const std::optional<CustomStorage>& custom = value_or_empty(pravega_of(resource).longterm_storage).custom;
  check(pravega_of(resource).options, pravega_path<&PravegaSpec::options>(),
        "where possible, replace this option with a reference to your own Secret (see spec.authentication, spec.pravega.influxDBSecret and "
        "spec.pravega.longtermStorage)");
  check(value_or_empty(custom).options, pravega_path<&PravegaSpec::longterm_storage, &LongTermStorage::custom, &CustomStorage::options>(),
        kStorageHint);
  check(value_or_empty(custom).env, pravega_path<&PravegaSpec::longterm_storage, &LongTermStorage::custom, &CustomStorage::env>(),
        kStorageHint);
}

}  // namespace pvg::rules

namespace pvg {

void check_authentication_switch(const Program& program, Diagnostics& diagnostics) {
  for (const PravegaResource& resource : program.pravega) {
    const PravegaAuthentication& given = value_or_empty(resource.spec.authentication);
    const bool has_users = is_set(given.password_auth_secret) || !value_or_empty(given.users).empty();
    const bool has_credentials = has_users || is_set(given.controller_token_secret) || is_set(given.segment_store_token_secret);
    if (given.enabled || !has_credentials) continue;
    diagnostics.add(diagnostic_at(*resource.document, Severity::error, Code::authentication_options, {"spec", "authentication", "enabled"},
                                  "credentials are listed, but this field is not set, so the servers would accept every client",
                                  "set `enabled: true` to require a login, or `enabled: false` to keep the cluster open"));
  }
}

}  // namespace pvg
