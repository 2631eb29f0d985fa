// The ways in which the values of Secrets reach a server.
#pragma once

#include <string>
#include <vector>

#include "value/value.h"

namespace pvg {

// A property of a server whose value is in a Secret. It reaches the JVM through an argument file in memory: never a command
// line, an environment variable of the server or a ConfigMap.
struct SecretProperty {
  // A Secret made as the operators' documentation has it: a file of lines `name: value`, whose value may have fields with a ; between.
  struct Line {
    std::string key = {};
    std::string name = {};
    int field = 0;  // from 1 on; 0 is all of it
  };

  std::string property;  // empty: the value of the one before goes on
  std::string secret;    // If it is empty, `before` is the whole value.
  std::string key;
  std::string before = {};   // text in front of the value
  Line line = {};            // where it is when the key is not there
  bool is_optional = false;  // The value is empty if both the key and the line are missing.
  std::string user = {};     // If it is set, the key has this user's password, and the value is the user's token.
};

// Where that file is, and what writes it.
struct SecretPropertiesModel {
  std::vector<SecretProperty> properties;
  std::string container;
  std::string volume;
  std::string mount_path;
  std::string file;
  std::string script;  // reads the variables SECRET_0, SECRET_1, … and writes the file
  Value resources;
};

// One value of a Secret, and the file that it becomes.
struct SecretFile {
  std::string key;
  std::string path;
};

// A Secret that a component reads as files.
struct SecretMount {
  std::string volume;
  std::string secret;
  std::string mount_path;
  std::vector<SecretFile> files = {};  // only these; none: all, each under its key
  std::string second_secret = {};      // whose files stand beside the others; empty: none
  std::vector<SecretFile> second_files = {};
  bool is_optional = false;  // The pod starts without the Secret, or without some of its keys.
};

}  // namespace pvg
