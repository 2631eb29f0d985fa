package example;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import io.pravega.auth.AuthException;
import io.pravega.auth.AuthHandler;
import io.pravega.auth.AuthenticationException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Principal;
import java.text.ParseException;
import java.util.Arrays;
import java.util.Set;

/** Accepts the signed tokens of the listed Kubernetes ServiceAccounts, and gives those accounts access to all streams. */
public final class TokenAuthHandler implements AuthHandler {
    // Both files are read for each request, so a change of the ConfigMap needs no restart.
    private static final Path KEYS = Path.of("/etc/token-auth/jwks.json");
    private static final Path ACCOUNTS = Path.of("/etc/token-auth/accounts");
    private static final String AUDIENCE = "pravega";

    @Override
    public String getHandlerName() {
        return TokenFileCredentials.METHOD;
    }

    @Override
    public Principal authenticate(String token) throws AuthException {
        try {
            String subject = verifiedSubject(token);
            String[] accounts = Files.readString(ACCOUNTS).strip().split("\\s+");
            if (Arrays.stream(accounts).noneMatch(account -> subject.equals("system:serviceaccount:" + account))) {
                throw new AuthenticationException(subject + " is not listed in " + ACCOUNTS);
            }
            return () -> subject;
        } catch (IOException | ParseException | BadJOSEException | JOSEException e) {
            throw new AuthenticationException(e);
        }
    }

    @Override
    public Permissions authorize(String resource, Principal principal) {
        return Permissions.READ_UPDATE;
    }

    /** Checks the signature, the audience and the expiration time. */
    private static String verifiedSubject(String token) throws IOException, ParseException, BadJOSEException, JOSEException {
        DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
        processor.setJWSKeySelector(
                new JWSVerificationKeySelector<>(JWSAlgorithm.Family.SIGNATURE, new ImmutableJWKSet<>(JWKSet.load(KEYS.toFile()))));
        processor.setJWTClaimsSetVerifier(new DefaultJWTClaimsVerifier<>(AUDIENCE, null, Set.of("exp", "sub")));
        return processor.process(token, null).getSubject();
    }
}
