package dev.warren.it.rest;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;

/** Signs OAuth2 access tokens, as an authorization server does. */
final class AccessTokens {

  static final String AUDIENCE = "warren-test";

  private final RSAKey key;

  AccessTokens() throws JOSEException {
    key = new RSAKeyGenerator(2048).generate();
  }

  String signed(String subject, String scopes) throws JOSEException {
    SignedJWT token =
        new SignedJWT(
            new JWSHeader(JWSAlgorithm.RS256),
            new JWTClaimsSet.Builder()
                .subject(subject)
                .audience(AUDIENCE)
                .expirationTime(Date.from(Instant.now().plusSeconds(600)))
                .claim("scope", scopes)
                .build());
    token.sign(new RSASSASigner(key));
    return token.serialize();
  }

  /** Writes the public key to a file, and returns its URL. */
  String publicKeyLocation() throws IOException, JOSEException {
    Path file = Files.createTempFile("warren-test", ".pem");
    file.toFile().deleteOnExit();
    String base64 = Base64.getEncoder().encodeToString(key.toPublicKey().getEncoded());
    Files.writeString(
        file, "-----BEGIN PUBLIC KEY-----\n" + base64 + "\n-----END PUBLIC KEY-----\n");
    return file.toUri().toString();
  }
}
